package io.lazuli.storage.chunk.transport;

import io.lazuli.kernel.NodeId;
import io.lazuli.storage.chunk.ChunkBuffers;
import io.lazuli.storage.chunk.ChunkId;
import io.lazuli.storage.chunk.ChunkPart;
import io.lazuli.storage.chunk.Lane;
import io.lazuli.storage.chunk.SlotDigest;
import io.lazuli.storage.chunk.SlotPeer;
import io.lazuli.storage.chunk.SlotStatus;
import io.lazuli.storage.model.ChunkRun;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletionStage;

/** Another storage node's slots, over the upkeep lane of its chunk port. */
record RemoteSlots(RemoteNode remote, long timeoutMillis) implements SlotPeer {

    @Override
    public NodeId node() {
        return remote.node();
    }

    @Override
    public CompletionStage<Inventory> inventory() {
        return ask(FrameType.INVENTORY, out -> { }, SlotBodies::readInventory);
    }

    @Override
    public CompletionStage<SlotDigest> digest(int slot, long beforeMillis) {
        return ask(FrameType.SLOT_DIGEST, out -> {
            out.writeShort(slot);
            out.writeLong(beforeMillis);
        }, SlotBodies::readDigest);
    }

    @Override
    public CompletionStage<List<ChunkId>> ids(int slot, long fromMillis, ChunkId after) {
        return ask(FrameType.SLOT_IDS, out -> {
            out.writeShort(slot);
            out.writeLong(fromMillis);
            if (after != null) {
                Bodies.putId(out, after);
            }
        }, SlotBodies::readIds);
    }

    @Override
    public CompletionStage<List<ChunkId>> heldAmong(List<ChunkId> ids) {
        return ask(FrameType.HELD_AMONG, out -> out.write(Bodies.ids(ids)), SlotBodies::readIds);
    }

    @Override
    public CompletionStage<ChunkPart> copy(ChunkId id, boolean repair, ChunkBuffers buffers) {
        byte[] head = Bodies.encode(out -> {
            Bodies.putId(out, id);
            out.writeBoolean(repair);
        });
        return buffers.take(ChunkRun.CHUNK_BYTES).thenCompose(
                buffer -> remote.askPart(Lane.UPKEEP, new Call(FrameType.COPY, head, null, buffer), id, timeoutMillis));
    }

    @Override
    public CompletionStage<List<ChunkId>> confirm(UUID cloudId, long tableVersion, List<ChunkId> ids) {
        return ask(FrameType.CONFIRM, out -> {
            SlotBodies.putLongs(out, cloudId.getMostSignificantBits(), cloudId.getLeastSignificantBits(), tableVersion);
            out.write(Bodies.ids(ids));
        }, SlotBodies::readIds);
    }

    @Override
    public CompletionStage<SlotStatus> status() {
        return ask(FrameType.SLOT_STATUS, out -> { }, SlotBodies::readStatus);
    }

    @Override
    public void compareSoon() {
        remote.compareSoon();
    }

    private <T> CompletionStage<T> ask(FrameType type, Bodies.Writing request, Bodies.Reading<T> reply) {
        Call call = new Call(type, Bodies.encode(request), null, null);
        return remote.ask(Lane.UPKEEP, call, FrameType.SLOT_REPLY, null, timeoutMillis, body -> Bodies.decode(body, reply));
    }
}
