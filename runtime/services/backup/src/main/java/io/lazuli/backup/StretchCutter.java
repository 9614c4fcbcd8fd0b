package io.lazuli.backup;

import io.lazuli.kernel.files.Sha256;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;

/**
 * Cuts JSON lines into stretches. Whether a stretch begins with a line depends on the hash of its key and on its length, so a
 * line that is added, changed or removed leaves the other stretches as they were. For one thread.
 */
final class StretchCutter {

    /** A stretch ends with the line that brings it to this many times the mean size. */
    private static final int MAX_FACTOR = 8;

    private final int meanBytes;
    private final BiConsumer<String, byte[]> sink;
    private final ByteArrayOutputStream lines = new ByteArrayOutputStream();
    private final List<String> stretches = new ArrayList<>();
    private String lastKey;

    /** @param sink takes the SHA-256 and the lines of each stretch */
    StretchCutter(int meanBytes, BiConsumer<String, byte[]> sink) {
        this.meanBytes = meanBytes;
        this.sink = sink;
    }

    void add(String key, byte[] json) {
        if (!key.equals(lastKey) && Math.floorMod(Sha256.word(Sha256.of(key), 0), meanBytes) <= json.length) {
            cut();
        }
        lastKey = key;
        lines.writeBytes(json);
        lines.write('\n');
        if (lines.size() >= MAX_FACTOR * meanBytes) {
            cut();
        }
    }

    /** The SHA-256 of each stretch, in order. */
    List<String> finish() {
        cut();
        return stretches;
    }

    private void cut() {
        if (lines.size() > 0) {
            byte[] stretch = lines.toByteArray();
            lines.reset();
            stretches.add(Sha256.of(stretch));
            sink.accept(stretches.getLast(), stretch);
        }
    }
}
