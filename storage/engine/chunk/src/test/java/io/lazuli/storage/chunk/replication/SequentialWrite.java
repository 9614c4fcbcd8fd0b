package io.lazuli.storage.chunk.replication;

import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.NodeId;
import io.lazuli.storage.chunk.placement.SlotTable;
import io.lazuli.storage.model.StorageErrorCode;
import io.lazuli.storage.model.StorageException;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** Drives the real {@link WritePlan} and {@link WriteVotes} without timers, one node after the other. */
public final class SequentialWrite {

    private static final int MAX_ROUNDS = 4;

    private SequentialWrite() {}

    /** Returns whether the write is acknowledged. It ends at that moment, like one whose node crashes then. */
    public static boolean run(SlotTable table, int slot, StorageNodes nodes, Function<NodeId, CompletionStage<Void>> append) {
        WriteVotes votes = new WriteVotes();
        votes.place(WritePlan.ofSlot(table, slot, nodes));
        for (int round = 0; round < MAX_ROUNDS; round++) {
            for (NodeId node : votes.toAsk(other -> !nodes.isReachable(other), other -> false)) {
                votes.asked(node);
                try {
                    Blocking.await(append.apply(node));
                    votes.stored(node);
                } catch (RuntimeException e) {
                    if (e instanceof StorageException refused && refused.error() == StorageErrorCode.INSUFFICIENT_STORAGE) {
                        votes.noRoom(node);
                    } else {
                        votes.failed(node);
                    }
                }
                if (votes.verdict() != WriteVotes.Verdict.OPEN) {
                    return votes.verdict() == WriteVotes.Verdict.STORED;
                }
            }
        }
        return false;
    }
}
