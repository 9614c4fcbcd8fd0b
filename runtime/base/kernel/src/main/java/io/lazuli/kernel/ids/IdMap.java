package io.lazuli.kernel.ids;

import java.util.List;
import java.util.Objects;
import java.util.OptionalInt;

/**
 * The user or group ids of a {@link UserNamespace}. Its 0 is the own id, and the ranges follow without gaps.
 *
 * @param subordinate none, or {@link #IMAGE_IDS} ids in all
 */
public record IdMap(long own, List<IdRange> subordinate) {

    public static final int IMAGE_IDS = 65_536;

    /** Reads a {@code uid_map} or {@code gid_map}. */
    static IdMap parse(String text) {
        List<IdRange> ranges = text.lines().map(line -> line.strip().split(" +", -1))
                .map(words -> new IdRange(Long.parseLong(words[1]), Long.parseLong(words[2]))).toList();
        return new IdMap(ranges.getFirst().first(), ranges.subList(1, ranges.size()));
    }

    /** As in a {@code uid_map} or {@code gid_map}. */
    public String text() {
        StringBuilder text = new StringBuilder("0 " + own + " 1\n");
        long inside = 1;
        for (IdRange range : subordinate) {
            text.append(inside).append(' ').append(range.first()).append(' ').append(range.count()).append('\n');
            inside += range.count();
        }
        return text.toString();
    }

    /** Without subordinate ids it is always the own id. */
    public long toMachine(int imageId) {
        long offset = Objects.checkIndex(imageId, IMAGE_IDS);
        for (IdRange range : subordinate) {
            if (offset < range.count()) {
                return range.first() + offset;
            }
            offset -= range.count();
        }
        return own;
    }

    /** Empty unless it is a subordinate id. */
    public OptionalInt toImage(long machineId) {
        long before = 0;
        for (IdRange range : subordinate) {
            if (range.overlaps(new IdRange(machineId, 1))) {
                return OptionalInt.of((int) (before + machineId - range.first()));
            }
            before += range.count();
        }
        return OptionalInt.empty();
    }
}
