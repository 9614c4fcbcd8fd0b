package io.lazuli.storage.chunk.placement;

import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.NodeId;
import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.model.PartitionKind;
import io.lazuli.storage.store.MalformedEntryException;
import io.lazuli.storage.store.ReadPoint;
import io.lazuli.storage.store.RowBatch;
import io.lazuli.storage.store.RowOp;
import io.lazuli.storage.store.RowStore;
import io.lazuli.storage.store.recovery.RecoveredStore;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * The {@link SlotTable} as two rows of group 0, from {@link FormatLevel#SLOTS} on. Nodes poll the small one. Numbers are
 * big-endian, and texts are as {@link DataOutputStream#writeUTF} writes them.
 *
 * <pre>
 * key 1: form(1)=1 version(8)
 * key 2: form(1)=1 version(8) cloudId(16) count(2) (node raftAddress faultDomain weight(8) state)*
 *        and for each slot: count(1) indexOfMember(2)*
 * </pre>
 */
public final class SlotTableRows {

    public static final PartitionId PARTITION = new PartitionId(0, PartitionKind.MAP, "slots");

    private static final byte[] VERSION_KEY = {1};
    private static final byte[] TABLE_KEY = {2};
    private static final byte FORM = 1;

    private SlotTableRows() {}

    /** Returns the rows, which must be written in one batch. */
    public static List<RowOp.Put> puts(SlotTable table) {
        return List.of(new RowOp.Put(VERSION_KEY, encodeVersion(table)), new RowOp.Put(TABLE_KEY, encode(table)));
    }

    /** Reads the newest table linearizably. The result is {@code known} if that is the newest, and empty if there is none. */
    public static CompletionStage<Optional<SlotTable>> refresh(RowStore store, Optional<SlotTable> known) {
        if (known.isEmpty()) {
            return read(store, ReadPoint.latest());
        }
        return store.get(PARTITION, VERSION_KEY, ReadPoint.latest()).thenCompose(stored ->
                stored.isPresent() && Arrays.equals(stored.get(), encodeVersion(known.get()))
                        ? CompletableFuture.completedStage(known)
                        : read(store, ReadPoint.latest()));
    }

    /** Stores the table if the stored one is still {@code former}. Returns whether it did. */
    public static CompletionStage<Boolean> replace(RowStore store, Optional<SlotTable> former, SlotTable next) {
        return store.claim(PARTITION).thenCompose(claim -> read(store, claim.at()).thenCompose(stored -> stored.equals(former)
                ? store.commit(new RowBatch(PARTITION, claim.epoch(), List.copyOf(puts(next)))).thenApply(at -> true)
                : CompletableFuture.completedStage(false)));
    }

    private static CompletionStage<Optional<SlotTable>> read(RowStore store, ReadPoint at) {
        return store.get(PARTITION, TABLE_KEY, at).thenApply(value -> value.map(SlotTableRows::decode));
    }

    /** Reads the table of a cloud that does not run. */
    public static Optional<SlotTable> read(RecoveredStore store) {
        return store.get(PARTITION, TABLE_KEY).map(SlotTableRows::decode);
    }

    private static byte[] encodeVersion(SlotTable table) {
        return ByteBuffer.allocate(1 + Long.BYTES).put(FORM).putLong(table.version()).array();
    }

    static byte[] encode(SlotTable table) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(bytes)) {
            out.write(encodeVersion(table));
            out.writeLong(table.cloudId().getMostSignificantBits());
            out.writeLong(table.cloudId().getLeastSignificantBits());
            out.writeShort(table.members().size());
            for (SlotMember member : table.members().values()) {
                out.writeUTF(member.node().value());
                out.writeUTF(member.raftAddress());
                out.writeUTF(member.faultDomain());
                out.writeLong(member.weightBytes());
                out.writeUTF(member.state().name());
            }
            List<NodeId> nodes = List.copyOf(table.members().keySet());
            for (List<NodeId> holders : table.holders()) {
                out.writeByte(holders.size());
                for (NodeId holder : holders) {
                    out.writeShort(Collections.binarySearch(nodes, holder));
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    /** @throws MalformedEntryException if the bytes are no table */
    static SlotTable decode(byte[] value) {
        try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(value))) {
            byte form = in.readByte();
            if (form != FORM) {
                throw new MalformedEntryException("a slot table of form " + form);
            }
            long version = in.readLong();
            UUID cloudId = new UUID(in.readLong(), in.readLong());
            SortedMap<NodeId, SlotMember> members = new TreeMap<>();
            for (int left = in.readUnsignedShort(); left > 0; left--) {
                SlotMember member = new SlotMember(new NodeId(in.readUTF()), in.readUTF(), in.readUTF(), in.readLong(),
                        SlotMember.State.valueOf(in.readUTF()));
                members.put(member.node(), member);
            }
            List<NodeId> nodes = List.copyOf(members.keySet());
            List<List<NodeId>> holders = new ArrayList<>();
            while (in.available() > 0) {
                List<NodeId> ofSlot = new ArrayList<>();
                for (int left = in.readUnsignedByte(); left > 0; left--) {
                    ofSlot.add(nodes.get(in.readUnsignedShort()));
                }
                holders.add(ofSlot);
            }
            return new SlotTable(cloudId, version, members, holders);
        } catch (IOException | IllegalArgumentException | IndexOutOfBoundsException e) {
            throw new MalformedEntryException("a slot table that cannot be read: " + e);
        }
    }
}
