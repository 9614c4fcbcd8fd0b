package io.lazuli.host.image;

import java.nio.charset.StandardCharsets;

/**
 * One entry of a layer. Each character of its name and target stands for one byte.
 *
 * @param sizeBytes with the holes of a sparse file
 */
record LayerEntry(String name, Kind kind, String target, long sizeBytes, Attributes attributes) {

    private static final int MAX_SHOWN_CHARS = 120;

    /** Only a {@link LayerTree} makes the last two. */
    enum Kind { FILE, DIRECTORY, SYMBOLIC_LINK, HARD_LINK, PIPE, DEVICE, WHITEOUT, OPAQUE_DIRECTORY }

    record Attributes(int mode, long uid, long gid, long modifiedSeconds) {

        /** Those of a directory that the layer does not list. */
        static final Attributes IMPLICIT = new Attributes(0755, 0, 0, 0);
    }

    /** A name as text for a message. */
    static String shown(String name) {
        byte[] start = name.substring(0, Math.min(name.length(), MAX_SHOWN_CHARS)).getBytes(StandardCharsets.ISO_8859_1);
        return "'" + new String(start, StandardCharsets.UTF_8).replaceAll("\\p{C}", "?") + "'";
    }
}
