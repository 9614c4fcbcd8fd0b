package io.lazuli.monitor.diagnosis;

import io.lazuli.kernel.Clock;
import io.lazuli.kernel.files.LogFiles;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Keeps texts of one moment, such as a thread dump, until their last page is read. Any thread may use it. */
final class Snapshots {

    static final int MAX_CHARS = 8 << 20;
    static final int PAGE_CHARS = 256 << 10;
    static final String CUT = "\n[the rest is left out]\n";
    private static final int MAX_KEPT = 3;
    private static final long MAX_AGE_NANOS = TimeUnit.MINUTES.toNanos(5);

    private record Snapshot(String text, long takenNanos) {}

    private final Clock clock;
    private final SequencedMap<String, Snapshot> kept = new LinkedHashMap<>();

    Snapshots(Clock clock) {
        this.clock = clock;
    }

    /** An empty id takes a new snapshot. */
    LogFiles.Page page(String id, long offset, Supplier<String> source) throws IOException {
        if (!id.isEmpty()) {
            return read(id, offset);
        }
        String text = source.get();
        return keep(text.length() < MAX_CHARS ? text : text.substring(0, MAX_CHARS) + CUT);
    }

    synchronized void expire() {
        kept.values().removeIf(snapshot -> clock.nanos() - snapshot.takenNanos() > MAX_AGE_NANOS);
    }

    private synchronized LogFiles.Page keep(String text) throws IOException {
        String id = UUID.randomUUID().toString();
        kept.put(id, new Snapshot(text, clock.nanos()));
        LogFiles.Page first = read(id, 0);
        if (kept.size() > MAX_KEPT) {
            kept.pollFirstEntry();
        }
        return first;
    }

    private synchronized LogFiles.Page read(String id, long offset) throws IOException {
        Snapshot snapshot = kept.get(id);
        if (snapshot == null) {
            throw new IOException("the text is no longer kept");
        }
        String text = snapshot.text();
        int start = Math.clamp(offset, 0, text.length());
        int end = Math.min(text.length(), start + PAGE_CHARS);
        if (end == text.length()) {
            kept.remove(id);
        } else if (Character.isLowSurrogate(text.charAt(end))) {
            end--;
        }
        return new LogFiles.Page(text.substring(start, end), id, end, end == text.length());
    }
}
