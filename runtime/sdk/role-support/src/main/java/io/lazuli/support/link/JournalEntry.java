package io.lazuli.support.link;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/** A serialized event, snapshot or durable state. Only events have a writer, an adapter's manifest and tags. */
public record JournalEntry(
        long sequenceNr, long timestampMillis, String writerUuid, String adapterManifest, List<String> tags, Payload payload,
        Optional<Payload> metadata) {

    /** Of an event or a durable state, by {@link #sizeBytes}. These limits are within those of the node's journal. */
    public static final int MAX_EVENT_BYTES = (1 << 20) - (4 << 10);
    public static final int MAX_WRITE_BYTES = (2 << 20) - (128 << 10);
    public static final int MAX_WRITE_EVENTS = 4_096;
    private static final int OVERHEAD_BYTES = 78;

    /** An object as a serializer wrote it. */
    public record Payload(int serializerId, String manifest, byte[] bytes) {

        /** The bytes are JSON and the manifest is the name of a class. Part of the stored format. */
        public static final int JSON = 1_300_001;

        private long sizeBytes() {
            return utf8Bytes(manifest) + bytes.length;
        }
    }

    /** A snapshot or a durable state. */
    public static JournalEntry ofState(long sequenceNr, long timestampMillis, Payload payload, Optional<Payload> metadata) {
        return new JournalEntry(sequenceNr, timestampMillis, "", "", List.of(), payload, metadata);
    }

    /** At least what it takes as a row. */
    public long sizeBytes() {
        return OVERHEAD_BYTES + utf8Bytes(writerUuid) + utf8Bytes(adapterManifest) + payload.sizeBytes()
                + tags.stream().mapToLong(tag -> Integer.BYTES + utf8Bytes(tag)).sum()
                + metadata.map(found -> OVERHEAD_BYTES + found.sizeBytes()).orElse(0L);
    }

    private static long utf8Bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8).length;
    }
}
