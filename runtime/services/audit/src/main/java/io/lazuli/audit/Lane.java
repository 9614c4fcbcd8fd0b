package io.lazuli.audit;

import io.lazuli.api.audit.AuditApi.Kind;
import io.lazuli.kernel.Blocking;
import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.model.PartitionKind;
import io.lazuli.storage.store.RowStore;
import io.lazuli.storage.store.StoreLimits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/**
 * A part of the log with partitions and limits of its own, so that a flood in one pushes nothing out of another. A lane has one
 * partition for each node that has written to it, and one for each age of the backups that were restored. The names are stored.
 */
enum Lane {
    CHANGES(10_000),
    DATA(5_000),
    REFUSALS(2_000);

    /** Of the names of all partitions. */
    static final String PREFIX = "lazuli-audit|";
    /** No id of a node has a plus. */
    private static final String RESTORED = "|restored+";

    /** How many entries may wait for the store on one node. */
    final int maxWaiting;

    Lane(int maxWaiting) {
        this.maxWaiting = maxWaiting;
    }

    static Lane of(Kind kind) {
        return switch (kind) {
            case CHANGE, DISCLOSURE, GAP -> CHANGES;
            case DATA -> DATA;
            case REFUSAL -> REFUSALS;
        };
    }

    PartitionId ofNode(String node) {
        return partition("|" + node);
    }

    /** @param age of the backup when it is restored */
    PartitionId ofRestore(Duration age) {
        return partition(RESTORED + Math.max(0, age.toDays()));
    }

    /** How long the entries of a partition have lain in a backup. That time does not count for their retention. */
    static Duration timeInBackup(PartitionId partition) {
        int at = partition.name().indexOf(RESTORED);
        return Duration.ofDays(at < 0 ? 0 : Long.parseLong(partition.name().substring(at + RESTORED.length())));
    }

    /** Those of these lanes that have rows, also of nodes that have left the cloud. Blocks. */
    static List<PartitionId> partitions(RowStore store, Collection<Lane> lanes) {
        List<PartitionId> found = new ArrayList<>();
        String after = PREFIX;
        while (after.startsWith(PREFIX)) {
            List<PartitionId> page =
                    Blocking.await(store.partitions(0, PartitionKind.MAP, after, StoreLimits.MAX_PAGE_PARTITIONS));
            page.stream().filter(partition -> lanes.stream().anyMatch(lane -> lane.has(partition))).forEach(found::add);
            after = page.size() < StoreLimits.MAX_PAGE_PARTITIONS ? "" : page.getLast().name();
        }
        return found;
    }

    private boolean has(PartitionId partition) {
        return partition.name().startsWith(PREFIX + name() + "|");
    }

    private PartitionId partition(String rest) {
        return new PartitionId(0, PartitionKind.MAP, PREFIX + name() + rest);
    }
}
