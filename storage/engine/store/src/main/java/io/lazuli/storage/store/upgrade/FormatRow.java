package io.lazuli.storage.store.upgrade;

import io.lazuli.kernel.FormatRange;
import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.model.PartitionKind;
import io.lazuli.storage.store.MalformedEntryException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * The cloud's format level and what its storage nodes understand, as group 0 remembers it: a voter that is switched off
 * must be able to read what is written meanwhile. One row. Value, big-endian:
 *
 * <pre>
 * version(1)=1 level(2) count(2) (lowest(2) highest(2) length(2) utf8)*
 * </pre>
 *
 * @param storageNodes by Raft address, which is what a voter is known by; in its order
 */
public record FormatRow(int level, Map<String, FormatRange> storageNodes) {

    public static final PartitionId PARTITION = new PartitionId(0, PartitionKind.MAP, "formats");
    public static final byte[] KEY = {1};

    private static final byte VERSION = 1;
    private static final int HEAD_BYTES = 1 + 2 * Short.BYTES;
    private static final int NODE_HEAD_BYTES = 3 * Short.BYTES;

    public FormatRow {
        storageNodes = Collections.unmodifiableMap(new TreeMap<>(storageNodes));
    }

    public byte[] encode() {
        int nodeBytes = storageNodes.keySet().stream()
                .mapToInt(address -> NODE_HEAD_BYTES + utf8(address).length)
                .sum();
        ByteBuffer target = ByteBuffer.allocate(HEAD_BYTES + nodeBytes)
                .put(VERSION).putShort((short) level).putShort((short) storageNodes.size());
        storageNodes.forEach((address, range) -> target
                .putShort((short) range.lowest()).putShort((short) range.highest())
                .putShort((short) utf8(address).length).put(utf8(address)));
        return target.array();
    }

    public static FormatRow decode(byte[] value) {
        ByteBuffer source = ByteBuffer.wrap(value);
        byte version = source.get();
        if (version != VERSION) {
            throw new MalformedEntryException("a format row of version " + version);
        }
        int level = unsigned16(source);
        int count = unsigned16(source);
        Map<String, FormatRange> nodes = new TreeMap<>();
        for (int i = 0; i < count; i++) {
            FormatRange range = new FormatRange(unsigned16(source), unsigned16(source));
            byte[] address = new byte[unsigned16(source)];
            source.get(address);
            nodes.put(new String(address, StandardCharsets.UTF_8), range);
        }
        return new FormatRow(level, nodes);
    }

    private static int unsigned16(ByteBuffer source) {
        return Short.toUnsignedInt(source.getShort());
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
