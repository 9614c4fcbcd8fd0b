package io.lazuli.builder.control;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;

/** Holds the lines of one build until they are stored. If the store is slow, the oldest are dropped. Any thread. */
final class BuildLogBuffer implements Consumer<String> {

    private static final int SEGMENT_BYTES = 32 << 10;
    private static final int MAX_LINE_CHARS = 32 << 10;

    private final Consumer<List<BuildLogStore.Segment>> store;
    private final ByteArrayOutputStream open = new ByteArrayOutputStream();
    private final Deque<BuildLogStore.Segment> unstored = new ArrayDeque<>();
    private long endOffset;

    BuildLogBuffer(Consumer<List<BuildLogStore.Segment>> store) {
        this.store = store;
    }

    @Override
    public synchronized void accept(String line) {
        open.writeBytes((line.substring(0, Math.min(line.length(), MAX_LINE_CHARS)) + "\n").getBytes(StandardCharsets.UTF_8));
        if (open.size() >= SEGMENT_BYTES) {
            seal();
        }
    }

    /** It blocks. After a failure the next call sends the same segments, so no line is stored twice. */
    void flush() {
        List<BuildLogStore.Segment> segments = seal();
        if (!segments.isEmpty()) {
            store.accept(segments);
            dropUpTo(segments.getLast().endOffset());
        }
    }

    private synchronized List<BuildLogStore.Segment> seal() {
        if (open.size() > 0) {
            endOffset += open.size();
            unstored.add(new BuildLogStore.Segment(endOffset, open.toByteArray()));
            open.reset();
            dropUpTo(endOffset - BuildLogStore.KEPT_BYTES);
        }
        return List.copyOf(unstored);
    }

    private synchronized void dropUpTo(long offset) {
        unstored.removeIf(segment -> segment.endOffset() <= offset);
    }
}
