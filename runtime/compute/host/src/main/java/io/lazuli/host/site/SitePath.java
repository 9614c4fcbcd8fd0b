package io.lazuli.host.site;

import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;

/**
 * The path of a request to a site.
 *
 * @param names decoded, without empty ones
 * @param folder whether it ends with a slash
 * @param withSlash a relative address of the same path and query with a slash. So it holds behind every prefix, and names no host
 */
record SitePath(List<String> names, boolean folder, String withSlash) {

    static SitePath of(URI uri) {
        // The JDK takes what follows two slashes at the start for a host.
        String raw = (uri.getScheme() == null && uri.getRawAuthority() != null ? "/" + uri.getRawAuthority() : "")
                + uri.getRawPath();
        return new SitePath(
                Stream.of(raw.split("/", -1)).filter(name -> !name.isEmpty()).map(SitePath::decoded).toList(), raw.endsWith("/"),
                "./" + raw.substring(raw.lastIndexOf('/') + 1) + "/"
                        + (uri.getRawQuery() == null ? "" : "?" + uri.getRawQuery()));
    }

    /** The server has made a character of each byte that came without an escape. A plus is no space in a path. */
    private static String decoded(String name) {
        String bytes = URLDecoder.decode(name.replace("+", "%2B"), StandardCharsets.ISO_8859_1);
        return new String(bytes.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
    }

    /** This includes {@code ..} and a name with an encoded slash. */
    boolean isHidden() {
        return names.stream().anyMatch(name -> SiteFiles.isHidden(name) || name.contains("/"));
    }

    /** Without its first names. */
    SitePath below(String prefix) {
        List<String> first = Stream.of(prefix.split("/", -1)).filter(name -> !name.isEmpty()).toList();
        return names.size() >= first.size() && names.subList(0, first.size()).equals(first)
                ? new SitePath(names.subList(first.size(), names.size()), folder, withSlash) : this;
    }

    String text() {
        return String.join("/", names);
    }
}
