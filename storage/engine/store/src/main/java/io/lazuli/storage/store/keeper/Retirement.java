package io.lazuli.storage.store.keeper;

import io.lazuli.kernel.FormatLevel;
import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.model.PartitionKind;
import io.lazuli.storage.store.MalformedEntryException;
import io.lazuli.storage.store.Row;
import io.lazuli.storage.store.RowOp;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/**
 * A person's word that a storage node is to hold nothing. Group 0 remembers it until that is so, as a row of its own
 * partition, from {@link FormatLevel#SELF_HEALING} on. Key: the node's Raft address in UTF-8. Value, big-endian:
 * version(1)=1 kind(1) fewerCopies(1) length(2) name in UTF-8.
 *
 * @param address {@code host:port} of the node's Raft port, by which its replicas are known
 * @param name the node's id, or the address again where nobody knows the id
 * @param fewerCopies whether its replicas may go without others in their place, if there is no node for them
 */
public record Retirement(String address, String name, Kind kind, boolean fewerCopies) {

    public static final PartitionId PARTITION = new PartitionId(0, PartitionKind.MAP, "retirements");

    private static final byte VERSION = 1;
    private static final int HEAD_BYTES = 3 + Short.BYTES;

    /** What becomes of the node. */
    public enum Kind {
        /** It leaves for good. If it lives, its replicas move first. */
        REMOVED(1),
        /** It is dead and does not come back with its data. It may come back empty. */
        REPLACED(2);

        private final byte code;

        Kind(int code) {
            this.code = (byte) code;
        }

        private static Kind of(byte code) {
            for (Kind kind : values()) {
                if (kind.code == code) {
                    return kind;
                }
            }
            throw new MalformedEntryException("a retirement of kind " + code);
        }
    }

    RowOp.Put put() {
        return new RowOp.Put(key(), encodeValue());
    }

    public byte[] key() {
        return address.getBytes(StandardCharsets.UTF_8);
    }

    public byte[] encodeValue() {
        byte[] text = name.getBytes(StandardCharsets.UTF_8);
        return ByteBuffer.allocate(HEAD_BYTES + text.length)
                .put(VERSION).put(kind.code).put((byte) (fewerCopies ? 1 : 0)).putShort((short) text.length).put(text).array();
    }

    public static Retirement decode(Row row) {
        ByteBuffer source = ByteBuffer.wrap(row.value());
        byte version = source.get();
        if (version != VERSION) {
            throw new MalformedEntryException("a retirement of version " + version);
        }
        Kind kind = Kind.of(source.get());
        boolean fewerCopies = source.get() == 1;
        byte[] text = new byte[Short.toUnsignedInt(source.getShort())];
        source.get(text);
        return new Retirement(
                new String(row.key(), StandardCharsets.UTF_8), new String(text, StandardCharsets.UTF_8), kind, fewerCopies);
    }
}
