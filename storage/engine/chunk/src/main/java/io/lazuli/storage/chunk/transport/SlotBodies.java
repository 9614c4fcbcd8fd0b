package io.lazuli.storage.chunk.transport;

import io.lazuli.storage.chunk.ChunkId;
import io.lazuli.storage.chunk.DiskStatus;
import io.lazuli.storage.chunk.SlotDigest;
import io.lazuli.storage.chunk.SlotPeer;
import io.lazuli.storage.chunk.SlotPeer.Inventory;
import io.lazuli.storage.chunk.SlotStatus;
import io.lazuli.storage.chunk.SlotStatus.Progress;
import io.lazuli.storage.chunk.Slots;
import io.lazuli.storage.chunk.local.LocalChunks;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** The bodies of the frames of {@link SlotPeer}. They have the arguments or components in their order, big-endian. */
final class SlotBodies {

    static final int MAX_REQUEST_BYTES = LocalChunks.MAX_PAGE_IDS * Bodies.CHUNK_ID_BYTES;

    private static final int MAX_TEXT_CHARS = 4_096;

    private SlotBodies() {}

    /** Reads a request other than a copy. The result makes the call, and encodes its answer. */
    static Function<SlotPeer, CompletionStage<byte[]>> readRequest(FrameType type, DataInputStream in) throws IOException {
        return switch (type) {
            case INVENTORY -> peer -> peer.inventory().thenApply(SlotBodies::inventory);
            case SLOT_STATUS -> peer -> peer.status().thenApply(SlotBodies::status);
            case SLOT_DIGEST -> {
                int slot = readSlot(in);
                long beforeMillis = in.readLong();
                yield peer -> peer.digest(slot, beforeMillis).thenApply(digest -> Bodies.encode(out -> putDigest(out, digest)));
            }
            case SLOT_IDS -> {
                int slot = readSlot(in);
                long fromMillis = in.readLong();
                ChunkId after = in.available() > 0 ? Bodies.readId(in) : null;
                yield peer -> peer.ids(slot, fromMillis, after).thenApply(Bodies::ids);
            }
            case HELD_AMONG -> {
                List<ChunkId> ids = readIds(in);
                yield peer -> peer.heldAmong(ids).thenApply(Bodies::ids);
            }
            case CONFIRM -> {
                UUID cloudId = new UUID(in.readLong(), in.readLong());
                long tableVersion = in.readLong();
                List<ChunkId> ids = readIds(in);
                if (ids.size() > SlotPeer.MAX_CONFIRMED_IDS) {
                    throw new ProtocolViolation(ids.size() + " chunks to confirm");
                }
                yield peer -> peer.confirm(cloudId, tableVersion, ids).thenApply(Bodies::ids);
            }
            default -> throw new ProtocolViolation(type + " is no request about slots");
        };
    }

    static List<ChunkId> readIds(DataInputStream in) throws IOException {
        return Bodies.readIds(in.readAllBytes());
    }

    static byte[] inventory(Inventory inventory) {
        return Bodies.encode(out -> {
            out.writeBoolean(inventory.writable());
            for (Map.Entry<Integer, SlotDigest> slot : inventory.digests().entrySet()) {
                out.writeShort(slot.getKey());
                putDigest(out, slot.getValue());
            }
        });
    }

    static Inventory readInventory(DataInputStream in) throws IOException {
        boolean writable = in.readBoolean();
        Map<Integer, SlotDigest> digests = new HashMap<>();
        while (in.available() > 0) {
            digests.put(readSlot(in), readDigest(in));
        }
        return new Inventory(writable, digests);
    }

    static SlotDigest readDigest(DataInputStream in) throws IOException {
        return new SlotDigest(in.readLong(), in.readLong(), in.readLong());
    }

    static byte[] status(SlotStatus status) {
        return Bodies.encode(out -> {
            out.writeShort(status.disks().size());
            for (DiskStatus disk : status.disks()) {
                for (String text : List.of(disk.path(), disk.state().name(), disk.problem(), disk.fileSystem())) {
                    out.writeUTF(text.substring(0, Math.min(text.length(), MAX_TEXT_CHARS)));
                }
                putLongs(out, disk.freeBytes(), disk.reserveBytes(), disk.usedBytes(), disk.garbageBytes());
            }
            out.writeLong(status.surveyedVersion());
            for (Progress move : List.of(status.repair(), status.rebalance(), status.release())) {
                putLongs(out, move.pendingChunks(), move.pendingBytes(), move.doneBytes(), move.bytesPerSecond());
            }
        });
    }

    static SlotStatus readStatus(DataInputStream in) throws IOException {
        List<DiskStatus> disks = new ArrayList<>();
        for (int left = in.readUnsignedShort(); left > 0; left--) {
            disks.add(new DiskStatus(in.readUTF(), DiskStatus.State.valueOf(in.readUTF()), in.readUTF(), in.readUTF(),
                    in.readLong(), in.readLong(), in.readLong(), in.readLong()));
        }
        return new SlotStatus(disks, in.readLong(), readProgress(in), readProgress(in), readProgress(in));
    }

    static void putLongs(DataOutputStream out, long... numbers) throws IOException {
        for (long number : numbers) {
            out.writeLong(number);
        }
    }

    private static void putDigest(DataOutputStream out, SlotDigest digest) throws IOException {
        putLongs(out, digest.chunks(), digest.bytes(), digest.hash());
    }

    private static Progress readProgress(DataInputStream in) throws IOException {
        return new Progress(in.readLong(), in.readLong(), in.readLong(), in.readLong());
    }

    private static int readSlot(DataInputStream in) throws IOException {
        int slot = in.readUnsignedShort();
        if (slot >= Slots.COUNT) {
            throw new ProtocolViolation("there is no slot " + slot);
        }
        return slot;
    }
}
