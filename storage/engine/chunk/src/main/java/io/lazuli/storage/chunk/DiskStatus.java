package io.lazuli.storage.chunk;

import java.util.List;

/**
 * One disk on which a node keeps chunks. The numbers are 0 while it is not {@linkplain State#serves serving}.
 *
 * @param path the directory of the chunks
 * @param problem what is wrong, as a phrase for the operator; empty if nothing is, and for a disk that is only full
 * @param fileSystem equal for all directories on one file system, also between nodes, and different otherwise
 * @param freeBytes what the file system has free, the reserve included
 * @param reserveBytes what chunks leave free
 * @param usedBytes the records of the chunks that are held
 * @param garbageBytes what compaction can give back
 */
public record DiskStatus(
        String path, State state, String problem, String fileSystem, long freeBytes, long reserveBytes, long usedBytes,
        long garbageBytes) {

    public static boolean anyOpening(List<DiskStatus> disks) {
        return disks.stream().anyMatch(disk -> disk.state() == State.OPENING);
    }

    /** Returns this disk with a reserve of at least so many bytes. */
    public DiskStatus reserving(long bytes) {
        return bytes > reserveBytes && state.serves()
                ? new DiskStatus(path, state, problem, fileSystem, freeBytes, bytes, usedBytes, garbageBytes)
                : this;
    }

    /** The constants travel by name. */
    public enum State {
        IN_USE,
        /** It is read, and its chunks move to other disks. */
        EMPTYING,
        /** Its chunks will be back in a moment, so the node does not fetch them. This state has a time limit. */
        OPENING,
        /** It fails, hangs, is not mounted or was refused. Its chunks are no copies. */
        OFFLINE;

        public boolean serves() {
            return this == IN_USE || this == EMPTYING;
        }
    }
}
