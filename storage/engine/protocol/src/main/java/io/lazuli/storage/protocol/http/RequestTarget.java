package io.lazuli.storage.protocol.http;

import io.lazuli.security.PercentCoding;
import io.lazuli.security.QueryString;
import java.util.ArrayList;
import java.util.List;

/**
 * What a request's line and {@code Host} ask for. If the host names the account ({@link AccountHosts}), the whole path is below it.
 * With any other host the path begins with the account: {@code /account/segment/segment}. {@code account-secondary} is the account's
 * secondary location in both.
 *
 * @param rawPath as sent, still escaped
 * @param account without {@code -secondary}
 * @param hostStyle whether the host names the account
 * @param authority host and port as the client named them, empty if it named none
 * @param rawBelowAccount the path below the account as sent, without the slash that it begins with; empty if there is none
 * @param website whether the account's web site is asked, not a storage service
 * @param segments the path below the account, split before it was unescaped; a single slash at the end counts for nothing
 */
public record RequestTarget(
        String rawPath, String account, boolean secondary, boolean hostStyle, boolean website, String authority, String rawBelowAccount,
        List<String> segments, QueryString query) {

    static final int MAX_SEGMENTS = 256;

    private static final String SECONDARY = "-secondary";

    @FunctionalInterface
    interface Hosts {

        /** What the host names; null if the first segment of the path names the account. */
        HostAccount accountOf(String authority, String firstSegment);
    }

    /**
     * @param uri of the request line, in origin form or absolute
     * @param host the {@code Host} header, or null; an absolute URI has its own
     * @throws IllegalArgumentException if the URI is neither, or has a broken escape
     */
    static RequestTarget parse(String uri, String host, Hosts hosts) {
        int start = pathStart(uri);
        int question = uri.indexOf('?', start);
        String rawPath = uri.substring(start, question < 0 ? uri.length() : question);
        QueryString query = query(uri, question);
        String authority = start > 0 ? uri.substring(uri.indexOf("://") + 3, start) : host == null ? "" : host;
        int accountEnd = rawPath.indexOf('/', 1);
        String ofPath = PercentCoding.decode(rawPath.substring(1, accountEnd < 0 ? rawPath.length() : accountEnd));
        HostAccount ofHost = hosts.accountOf(authority, ofPath);
        if (ofHost != null) {
            return of(rawPath, ofHost.label(), true, ofHost.website(), authority, 1, query);
        }
        return of(rawPath, ofPath, false, false, authority, accountEnd < 0 ? rawPath.length() : accountEnd + 1, query);
    }

    private static QueryString query(String uri, int question) {
        return question < 0 ? QueryString.empty() : QueryString.parse(uri.substring(question + 1)).withPlusAsSpace();
    }

    static boolean isAbsolute(String uri) {
        int slash = uri.indexOf('/');
        return slash > 0 && uri.startsWith("://", slash - 1);
    }

    /**
     * A part of the batch that this is. Clients leave out the first slash, or the account although the batch has it in its path.
     *
     * @param container that the batch is for, null if it is for the account
     */
    RequestTarget part(String uri, String container) {
        int question = uri.indexOf('?');
        String path = (uri.startsWith("/") ? "" : "/") + (question < 0 ? uri : uri.substring(0, question));
        String named = account + (secondary ? SECONDARY : "");
        int below = 1;
        for (String label : List.of(account, account + SECONDARY)) {
            // In the batch of a container that is named as its account, the name alone is the container.
            if (!hostStyle && path.startsWith("/" + label + "/" + (label.equals(container) ? container + "/" : ""))) {
                named = label;
                below = label.length() + 2;
            }
        }
        return of(path, named, hostStyle, false, authority, below, query(uri, question));
    }

    private static RequestTarget of(
            String rawPath, String named, boolean hostStyle, boolean website, String authority, int below, QueryString query) {
        boolean secondary = named.endsWith(SECONDARY);
        String account = accountOfLabel(named);
        return new RequestTarget(
                rawPath, account, secondary, hostStyle, website, authority, rawPath.substring(Math.min(below, rawPath.length())),
                segments(rawPath, below), query);
    }

    RequestTarget withoutQuery() {
        return new RequestTarget(rawPath, account, secondary, hostStyle, website, authority, rawBelowAccount, segments, QueryString.empty());
    }

    static String accountOfLabel(String label) {
        return label.endsWith(SECONDARY) ? label.substring(0, label.length() - SECONDARY.length()) : label;
    }

    /** The account's address as the client sees it, without a slash at the end. */
    String accountEndpoint(boolean https) {
        String root = (https ? "https://" : "http://") + authority;
        return hostStyle ? root : root + "/" + account + (secondary ? SECONDARY : "");
    }

    private static int pathStart(String uri) {
        if (uri.startsWith("/")) {
            return 0;
        }
        int scheme = uri.indexOf("://");
        int path = scheme < 0 ? -1 : uri.indexOf('/', scheme + 3);
        if (path < 0) {
            throw new IllegalArgumentException("neither a path nor an absolute URI with one");
        }
        return path;
    }

    private static List<String> segments(String rawPath, int from) {
        List<String> segments = new ArrayList<>(4);
        int start = from;
        while (start < rawPath.length()) {
            int end = rawPath.indexOf('/', start);
            if (end < 0) {
                end = rawPath.length();
            }
            if (segments.size() == MAX_SEGMENTS) {
                throw new IllegalArgumentException("more than " + MAX_SEGMENTS + " segments");
            }
            segments.add(PercentCoding.decode(rawPath.substring(start, end)));
            start = end + 1;
        }
        return segments;
    }
}
