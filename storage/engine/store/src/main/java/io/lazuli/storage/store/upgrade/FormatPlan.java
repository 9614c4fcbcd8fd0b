package io.lazuli.storage.store.upgrade;

import io.lazuli.kernel.FormatRange;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Decides when the cloud reaches a higher format level. Pure: from what is seen and remembered to what is to be
 * remembered.
 */
final class FormatPlan {

    /**
     * The cluster's members, whatever their state.
     *
     * @param storage what storage nodes announce, by Raft address
     * @param others what all others announce
     */
    record Members(Map<String, FormatRange> storage, List<FormatRange> others) {}

    private FormatPlan() {}

    /** Whether {@link #next} may find something new. False as long as nobody comes, goes or changes. */
    static boolean isDue(FormatRow row, Members members) {
        return !row.storageNodes().equals(members.storage()) || highestOfAll(row.storageNodes(), members) > row.level();
    }

    /**
     * What members announce replaces what was remembered of them. The level is the highest that every member and every
     * voter understands, and never falls. A voter of which nothing is known keeps it where it is, as do voters that are
     * not known.
     *
     * @param voters Raft addresses of the voters of all groups, those that are switched off included; empty if the
     *     voters of some group are not known now. Who is neither voter nor member is forgotten
     */
    static FormatRow next(FormatRow row, Members members, Optional<Set<String>> voters) {
        Map<String, FormatRange> storage = new TreeMap<>(row.storageNodes());
        voters.ifPresent(storage.keySet()::retainAll);
        storage.putAll(members.storage());
        boolean allKnown = voters.isPresent() && storage.keySet().containsAll(voters.get());
        int level = allKnown ? Math.max(row.level(), highestOfAll(storage, members)) : row.level();
        return new FormatRow(level, storage);
    }

    private static int highestOfAll(Map<String, FormatRange> storage, Members members) {
        return Stream.concat(storage.values().stream(), members.others().stream())
                .mapToInt(FormatRange::highest)
                .min().orElse(0);
    }
}
