package io.lazuli.gateway.http;

import io.lazuli.spec.instance.RoleNetwork;
import io.lazuli.spec.web.WebInstance;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.HexFormat;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What a request asks for. Nothing in it is decoded.
 *
 * @param authority host and port as the client sent them; may be empty
 * @param host in lower case, without a port and a trailing dot
 * @param port empty if the client named none
 * @param query with its question mark, or empty
 * @param roleSecret that was taken out of the path; mostly empty
 */
public record RequestTarget(String authority, String host, String port, String path, String query, String roleSecret) {

    private static final int MAX_AUTHORITY_CHARS = 260;
    /** Not allowed in a path or query. Browsers send most of them as they are, and strict servers answer 400. */
    private static final String TO_ESCAPE = "\"<>[\\]^`{|}";
    private static final Pattern NOT_IN_URI = Pattern.compile("%(?!\\p{XDigit}{2})|[#\\P{ASCII}]");
    private static final Pattern ABSOLUTE_FORM = Pattern.compile("(?is)https?://([^/?]+)/?(.*)");
    /** Some clients escape the mark. */
    private static final Pattern WITH_ROLE_SECRET =
            Pattern.compile("(" + Pattern.quote(RoleNetwork.ROLES_PATH) + "[^/]*?)(?:@|%40)([^/]*)");

    /** @param target of the request line; if it is a whole URL, its authority counts instead of {@code hostHeader} */
    static RequestTarget parse(String target, String hostHeader) throws Refusal {
        for (int i = 0; i < target.length(); i++) {
            if (target.charAt(i) <= ' ' || target.charAt(i) == 0x7f) {
                throw Refusal.badRequest("The address has a control character.");
            }
        }
        if (target.startsWith("/") || target.equals("*")) {
            return of(hostHeader, target);
        }
        Matcher url = ABSOLUTE_FORM.matcher(target);
        if (!url.matches()) {
            throw Refusal.badRequest("The address is neither a path nor an HTTP URL.");
        }
        return of(url.group(1), "/" + url.group(2));
    }

    private static RequestTarget of(String authority, String pathAndQuery) throws Refusal {
        int colon = authority.indexOf(':', authority.indexOf(']') + 1);
        String name = (colon < 0 ? authority : authority.substring(0, colon)).toLowerCase(Locale.ROOT);
        String port = colon < 0 ? "" : authority.substring(colon + 1);
        boolean validName = name.startsWith("[") && name.endsWith("]")
                ? consistsOf(name.substring(1, name.length() - 1), "0123456789abcdef:.")
                : consistsOf(name, "abcdefghijklmnopqrstuvwxyz.0123456789-_~");
        if (!validName || !consistsOf(port, "0123456789") || authority.length() > MAX_AUTHORITY_CHARS) {
            throw Refusal.badRequest("The Host is not a name or address with an optional port.");
        }
        int question = pathAndQuery.indexOf('?');
        int pathEnd = question < 0 ? pathAndQuery.length() : question;
        String host = name.endsWith(".") ? name.substring(0, name.length() - 1) : name;
        return new RequestTarget(
                authority, host, port, pathAndQuery.substring(0, pathEnd), pathAndQuery.substring(pathEnd), "");
    }

    /** Nothing that shows or passes on the path afterwards can reveal the secret. */
    RequestTarget withRoleSecretApart() {
        Matcher secret = WITH_ROLE_SECRET.matcher(path);
        return secret.lookingAt()
                ? new RequestTarget(authority, host, port, secret.group(1) + path.substring(secret.end()), query, secret.group(2))
                : this;
    }

    @Override
    public String toString() {
        return authority + path;
    }

    private static boolean consistsOf(String text, String allowed) {
        for (int i = 0; i < text.length(); i++) {
            if (allowed.indexOf(text.charAt(i)) < 0) {
                return false;
            }
        }
        return true;
    }

    /** Path and query as strict servers take them, without a prefix that the path is known to have. */
    public String below(String prefix) {
        return escaped(rawBelow(prefix));
    }

    /** The same as they came. */
    public String rawBelow(String prefix) {
        return (path.length() == prefix.length() ? "/" : path.substring(prefix.length())) + query;
    }

    /** What this instance gets in its request line. */
    public String forInstance(String prefix, WebInstance instance) {
        String target = instance.rawTarget() ? rawBelow(prefix) : below(prefix);
        return instance.handler() && !suitsTheJdk(target) ? mended(target) : target;
    }

    /** The JDK's server answers any other target with a page of its own, which names no cause. */
    private static boolean suitsTheJdk(String target) {
        try {
            return new URI(target).getRawPath().startsWith("/");
        } catch (URISyntaxException e) {
            return false;
        }
    }

    /** A percent sign that begins no escape stands for itself, as it does in browsers. */
    private static String mended(String target) {
        String valid = NOT_IN_URI.matcher(escaped(target)).replaceAll(found -> escape(found.group().charAt(0)));
        // Without a host before them, two slashes would begin one.
        return target.equals("*") ? "/" : target.startsWith("//") ? "http://localhost" + valid : valid;
    }

    private static String escape(char c) {
        return "%" + HexFormat.of().withUpperCase().toHexDigits((byte) c);
    }

    private static String escaped(String target) {
        String result = target;
        for (int i = 0; i < TO_ESCAPE.length(); i++) {
            char c = TO_ESCAPE.charAt(i);
            if (target.indexOf(c) >= 0) {
                result = result.replace(String.valueOf(c), escape(c));
            }
        }
        return result;
    }
}
