package io.lazuli.storage.chunk;

import java.util.List;

/**
 * A storage node's disks, and how far it is with the moves that the slot table asks for.
 *
 * @param surveyedVersion the version of the table under which the moves were counted; 0 before the first count
 * @param repair chunks that have too few copies, and that this node fetches
 * @param rebalance chunks that have enough copies elsewhere, and that this node fetches because it is their holder
 * @param release chunks that this node drops when others have confirmed theirs
 */
public record SlotStatus(List<DiskStatus> disks, long surveyedVersion, Progress repair, Progress rebalance, Progress release) {

    public SlotStatus {
        disks = List.copyOf(disks);
    }

    /**
     * @param pendingBytes an estimate from the average size of chunks
     * @param doneBytes since the last time when nothing was pending, or since the node's start
     * @param bytesPerSecond the recent rate; 0 if the move stands still
     */
    public record Progress(long pendingChunks, long pendingBytes, long doneBytes, long bytesPerSecond) {

        public static final Progress NONE = new Progress(0, 0, 0, 0);
    }
}
