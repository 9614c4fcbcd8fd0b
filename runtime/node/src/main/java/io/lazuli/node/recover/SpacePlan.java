package io.lazuli.node.recover;

import io.lazuli.cli.terminal.ByteCount;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The room that a recovery needs, and how its chunks are divided among the targets. It is pure.
 *
 * @param otherBytes rows and databases, which go to the first target
 * @param targets the new cloud's directory, then its further disks; empty if none is named yet
 */
record SpacePlan(long chunkBytes, long otherBytes, List<Target> targets) {

    /** Each file system keeps this for small files, and for errors of the estimate. */
    private static final long HEADROOM_BYTES = 16L << 20;

    /**
     * @param fileSystem equal for targets that share their free bytes
     * @param reserveBytes below this a node takes no new chunks there
     */
    record Target(Path path, Object fileSystem, long freeBytes, long reserveBytes) {}

    List<String> report() {
        List<String> lines = new ArrayList<>();
        lines.add("needed: about " + ByteCount.of(chunkBytes + otherBytes) + ", of which " + ByteCount.of(chunkBytes)
                + " are chunks. The rest are rows and databases, which cannot go to further disks.");
        targets.forEach(target -> lines.add("free in " + target.path + ": " + ByteCount.of(target.freeBytes)));
        if (!targets.isEmpty() && sum(rooms(true)) < chunkBytes || shortage().isPresent()) {
            lines.add(shortage().orElse("That fits, but the new node takes no new blobs until it gets more room."));
        }
        return lines;
    }

    /** Says why the targets are too small. */
    Optional<String> shortage() {
        if (targets.isEmpty()) {
            return Optional.empty();
        }
        long lackingInFirst = otherBytes + HEADROOM_BYTES - targets.getFirst().freeBytes;
        if (lackingInFirst > 0) {
            return Optional.of("too little room: rows and databases lack " + ByteCount.of(lackingInFirst) + " in "
                    + targets.getFirst().path + "; name a larger --to");
        }
        long lacking = chunkBytes - sum(rooms(false));
        return lacking <= 0 ? Optional.empty() : Optional.of(
                "too little room: the chunks lack " + ByteCount.of(lacking) + "; name a larger --to, or add a --to-disk");
    }

    /** Returns a weight for each target. The reserves stay free if they can. */
    List<Long> weights() {
        return rooms(sum(rooms(true)) >= chunkBytes);
    }

    private List<Long> rooms(boolean keepsReserves) {
        return targets.stream().map(target -> {
            long takenBytes = Math.max(HEADROOM_BYTES, keepsReserves ? target.reserveBytes : 0)
                    + (target.fileSystem.equals(targets.getFirst().fileSystem) ? otherBytes : 0);
            long sharers = targets.stream().filter(other -> other.fileSystem.equals(target.fileSystem)).count();
            return Math.max(0, target.freeBytes - takenBytes) / sharers;
        }).toList();
    }

    private static long sum(List<Long> bytes) {
        return bytes.stream().mapToLong(Long::longValue).sum();
    }
}
