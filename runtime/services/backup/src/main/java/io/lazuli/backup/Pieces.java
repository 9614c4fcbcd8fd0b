package io.lazuli.backup;

import com.fasterxml.jackson.databind.JsonNode;
import io.lazuli.api.backup.Content;
import io.lazuli.api.backup.TransferJson;
import io.lazuli.backup.pack.Catalog;
import io.lazuli.backup.pack.DamageException;
import io.lazuli.backup.pack.Gzip;
import java.util.Arrays;
import java.util.Locale;
import java.util.function.Consumer;

/** The pieces that packs hold: parts of contents, and stretches of JSON lines. One name always means the same data. */
final class Pieces {

    /** Of each part of a content but the last. Part of the format. */
    static final int PART_BYTES = 4 << 20;
    /** How many contents of the entries with one key are remembered, so that they are counted and uploaded once. */
    static final int MAX_SHARED_CONTENTS = 50_000;

    private Pieces() {}

    static long parts(Content content) {
        return Math.ceilDiv(content.lengthBytes(), PART_BYTES);
    }

    static int partBytes(Content content, long part) {
        return (int) Math.min(PART_BYTES, content.lengthBytes() - part * PART_BYTES);
    }

    static String part(Content content, long part) {
        return String.format(Locale.ROOT, "contents/%s/%06d", content.id(), part);
    }

    /** @throws DamageException unless the part has its checksum and its length */
    static byte[] readPart(Catalog catalog, Content content, long part) {
        byte[] bytes = catalog.read(part(content, part));
        if (bytes.length != partBytes(content, part)) {
            throw new DamageException(part(content, part) + " does not have the length that its entry names");
        }
        return bytes;
    }

    static String entries(String sha256) {
        return "entries/" + sha256 + ".jsonl.gz";
    }

    static String items(String sha256) {
        return "items/" + sha256 + ".jsonl.gz";
    }

    /** Parses one line at a time. */
    static void forEachLine(Catalog catalog, String stretch, Consumer<Line> consumer) {
        byte[] lines = Gzip.expand(catalog.read(stretch), stretch);
        int start = 0;
        for (int end = 0; end < lines.length; end++) {
            if (lines[end] == '\n') {
                consumer.accept(new Line(TransferJson.parse(Arrays.copyOfRange(lines, start, end)), end - start));
                start = end + 1;
            }
        }
    }

    record Line(JsonNode json, int lengthBytes) {}
}
