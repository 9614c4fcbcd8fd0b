package io.lazuli.storage.journal;

import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.model.PartitionKind;
import io.lazuli.storage.store.recovery.RecoveredStore;
import io.lazuli.storage.store.salvage.KeyRange;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Finds the journals and shards of deployments whose {@link JournalLocation} is in a group that a recovered store has lost. */
public final class LostJournals {

    private LostJournals() {}

    /** Tells the journals and shards whose rows damage has hit: DEPLOYMENT/NAME, or a persistence id of the cloud. */
    public static void hit(RecoveredStore store, Consumer<String> names) {
        store.names(0, PartitionKind.JOURNAL, name -> {
            PartitionId partition = new PartitionId(0, PartitionKind.JOURNAL, name);
            if (name.startsWith(JournalLocation.LOCATORS)) {
                String deployment = name.substring(JournalLocation.LOCATORS.length()).split("/", 2)[0];
                store.get(partition, JournalLocation.KEY).map(JournalLocation::decode)
                        .filter(location -> store.isHit(location.partition(), KeyRange.ALL)
                                || store.isHit(partition, KeyRange.ALL))
                        .ifPresent(location -> names.accept(deployment + "/" + location.name()));
            } else if (!name.startsWith("sha256:") && store.isHit(partition, KeyRange.ALL)) {
                names.accept(name);
            }
        });
    }

    /** How many, by deployment. */
    public static SortedMap<String, Integer> count(RecoveredStore store, Set<Integer> lostGroups) {
        SortedMap<String, Integer> lost = new TreeMap<>();
        store.names(0, PartitionKind.JOURNAL, name -> {
            if (name.startsWith(JournalLocation.LOCATORS)) {
                String deployment = name.substring(JournalLocation.LOCATORS.length()).split("/", 2)[0];
                store.get(new PartitionId(0, PartitionKind.JOURNAL, name), JournalLocation.KEY).map(JournalLocation::decode)
                        .filter(location -> lostGroups.contains(location.partition().group()))
                        .ifPresent(location -> lost.merge(deployment, 1, Integer::sum));
            }
        });
        return lost;
    }
}
