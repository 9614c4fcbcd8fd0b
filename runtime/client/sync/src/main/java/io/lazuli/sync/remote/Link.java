package io.lazuli.sync.remote;

import io.lazuli.net.client.Trust;
import io.lazuli.security.PercentCoding;
import io.lazuli.security.QueryString;
import io.lazuli.storage.client.Credential;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The URL of a container or of a directory in it, with a shared access signature. No message repeats the signature.
 *
 * @param origin scheme, host and port
 * @param containerPath what follows the origin up to the container's name
 */
public record Link(String origin, String containerPath, RemoteLocation location, String query) {

    private static final Pattern FORM = Pattern.compile("(https?://([^/?#@\\s]+))/([^?#]+?)/*\\?([!-~&&[^#]]+)");

    public static boolean isMeant(String text) {
        return text.contains("://");
    }

    /** @throws IllegalArgumentException with a text for the user */
    public static Link parse(String text) {
        Matcher url = FORM.matcher(text.strip());
        if (!url.matches() || !isUrl(url.group(1) + "/?" + url.group(4))) {
            throw new IllegalArgumentException("a link has the form https://HOST/ACCOUNT/CONTAINER?SIGNATURE; put it in quotes");
        }
        QueryString query = QueryString.parse(url.group(4));
        if (query.first("sig") == null) {
            throw new IllegalArgumentException("the link has no signature; put it in quotes, or the shell cuts it at '&'");
        }
        if (query.first("sr") instanceof String kind && !List.of("c", "d").contains(kind)) {
            throw new IllegalArgumentException("the link is for one file; sync needs that of a container or a folder");
        }
        String path = PercentCoding.decode(url.group(3));
        String[] names = path.split("/");
        int depth = query.first("sdd") instanceof String number && number.matches("\\d{1,3}") ? Integer.parseInt(number) : 0;
        boolean accountIsHost = names.length - depth < 2 || url.group(2).contains(".blob.");
        RemoteLocation location = accountIsHost ? RemoteLocation.of(url.group(2).split("[.:]", 2)[0], path)
                : RemoteLocation.of(names[0], path.substring(names[0].length() + 1));
        String account = accountIsHost ? "" : "/" + PercentCoding.encode(names[0]);
        return new Link(url.group(1), account + "/" + location.container(), location, url.group(4));
    }

    private static boolean isUrl(String text) {
        try {
            return new URI(text).getHost() != null;
        } catch (URISyntaxException malformed) {
            return false;
        }
    }

    /** @param otherOrigins of further nodes of the same cloud */
    public Access access(List<String> otherOrigins, Trust trust) {
        return new Access(Stream.concat(Stream.of(origin), otherOrigins.stream()).distinct()
                .map(node -> node + containerPath).toList(), Credential.signature(() -> query), trust, query);
    }

    @Override
    public String toString() {
        return origin + containerPath + "/" + location.prefix();
    }
}
