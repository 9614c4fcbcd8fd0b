package io.lazuli.packing;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * What of a built folder becomes the package.
 *
 * @param sourceDigests of the folders that may be a site's output or its input, as the source had them
 */
public record BuildOutput(Kind kind, Map<String, String> sourceDigests) {

    /** Some tools write their site here, and others read its templates from here. */
    static final List<String> AMBIGUOUS_FOLDERS = List.of("public", "site", "www");

    public enum Kind {
        /** The folder if it declares roles, or else its one jar or WAR, or else the site that the build has written. */
        APPLICATION,
        /** Only the site that the build has written. */
        SITE,
        /** What a deploy without a build would take. */
        SOURCE
    }

    public static BuildOutput of(Kind kind, Tree source) throws IOException, PackingException {
        Map<String, String> digests = new TreeMap<>();
        for (String folder : AMBIGUOUS_FOLDERS) {
            if (source.isFile(folder + "/" + RoleFinder.INDEX)) {
                digests.put(folder, source.digestOf(folder).orElseThrow());
            }
        }
        return new BuildOutput(kind, Map.copyOf(digests));
    }
}
