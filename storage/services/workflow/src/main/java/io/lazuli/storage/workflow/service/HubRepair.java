package io.lazuli.storage.workflow.service;

import io.lazuli.service.Salvage;
import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.model.PartitionKind;
import io.lazuli.storage.partition.repair.Repair;
import io.lazuli.storage.store.RowOp;
import io.lazuli.storage.store.recovery.RecoveredStore;
import io.lazuli.storage.store.salvage.KeyRange;
import io.lazuli.storage.workflow.HubName;
import io.lazuli.storage.workflow.directory.HubDirectory;
import io.lazuli.storage.workflow.directory.HubLifecycle;
import io.lazuli.storage.workflow.directory.HubLocation;
import io.lazuli.storage.workflow.hub.HubMending;
import io.lazuli.storage.workflow.proto.Header;
import io.lazuli.storage.workflow.proto.HubEntry;
import io.lazuli.storage.workflow.rows.HubRows;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/**
 * Makes the directory of an account's hubs agree with the groups of a recovered store. A hub is one partition, so it is of one
 * moment whatever the age of the others. One that may have been deleted, or that is damaged, is paused until a person has looked.
 */
final class HubRepair {

    /** More than a hub can have given in the writes that are lost. So no execution gets the number of a lost one. */
    static final long SKIPPED_NUMBERS = 1L << 40;

    /** Of each kind. Lost states are a kind of their own, so that mere doubts do not hide them. */
    private static final int MAX_NAMED = 20;
    private static final RowOp ALL_ROWS = new RowOp.DeleteRange(new byte[0], null);

    private final Salvage salvage;
    private final RecoveredStore store;
    private final String account;
    private final PartitionId directory;
    private final RandomGenerator random;
    private final Set<String> names = new HashSet<>();

    private HubRepair(Salvage salvage, String account, RandomGenerator random) {
        this.salvage = salvage;
        this.store = salvage.store();
        this.account = account;
        this.directory = HubDirectory.partition(account);
        this.random = random;
    }

    static void run(Salvage salvage, RandomGenerator random) {
        SortedMap<String, Set<HubLocation>> found = new TreeMap<>();
        IntStream.range(0, salvage.store().groups()).forEach(group -> salvage.store().names(group, PartitionKind.MAP, name -> {
            if (name.startsWith(HubDirectory.PREFIX)) {
                found.putIfAbsent(name.substring(HubDirectory.PREFIX.length()), new LinkedHashSet<>());
            } else if (name.startsWith(HubLocation.PREFIX)) {
                HubLocation location = HubLocation.of(new PartitionId(group, PartitionKind.MAP, name));
                found.computeIfAbsent(location.name().account(), account -> new LinkedHashSet<>()).add(location);
            }
        }));
        found.forEach((account, places) -> new HubRepair(salvage, account, random).repair(places));
    }

    /** @param unnamed at first all partitions of the account that have rows */
    private void repair(Set<HubLocation> unnamed) {
        if (store.isHit(directory, KeyRange.ALL)) {
            salvage.findings().item("hub " + account + "/(list of hubs): damaged; hubs may be missing, or be back (group 0)");
        }
        entries(HubLifecycle.DELETED).forEach(entry -> unnamed.remove(HubLocation.of(account, entry)));
        // A restore that was staged then may have been finished since. Its partition tells.
        entries(HubLifecycle.STAGED).forEach(entry -> store.write(directory, List.of(HubLifecycle.STAGED.delete(entry))));
        List<HubLocation> halfRestored = unnamed.stream().filter(this::isHalfRestored).toList();
        for (HubLocation location : halfRestored) {
            store.write(location.partition(), List.of(ALL_ROWS));
            unnamed.remove(location);
        }
        for (HubEntry entry : entries(HubLifecycle.LIVE)) {
            HubLocation location = HubLocation.of(account, entry);
            names.add(entry.getName());
            List<HubLocation> namesakes = unnamed.stream().filter(other -> other.name().equals(location.name())).toList();
            if (unnamed.remove(location)) {
                goOn(location, location, false);
            } else if (namesakes.size() == 1) {
                HubLocation found = namesakes.getFirst();
                unnamed.remove(found);
                adopt(found, found, "is empty, so an earlier or later hub of this name takes its place");
            } else {
                // With a new number it takes no answer to what the lost one has handed out.
                store.write(directory, List.of(HubLifecycle.LIVE.put(
                        entry.toBuilder().setNumber(random.nextLong(1, Long.MAX_VALUE)).build())));
                tell(location, halfRestored.contains(location) ? "only a part of its restore is left; it will be empty"
                        : salvage.lostGroups().contains(location.group()) ? "its content is lost; it will be empty"
                        : "is empty; if it had workflows or durable entities, they are lost");
            }
        }
        for (HubLocation found : unnamed) {
            if (names.add(found.name().name())) {
                adopt(found, found, "was found without its entry; it is new or was deleted");
            } else {
                adopt(found, renamed(found), "was found beside another hub '" + found.name().name()
                        + "', and gets this name; it is new or was deleted");
            }
        }
    }

    /** Damage can bring the mark back to a hub that has served for long. */
    private boolean isHalfRestored(HubLocation location) {
        return store.get(location.partition(), HubRows.restoredUntil()).isPresent()
                && !store.isHit(location.partition(), KeyRange.ALL);
    }

    /**
     * The hub is newer than the directory, or its deletion is newer than its group. Nothing tells which. Its retention was in its
     * own entry, and any guess but the longest could purge what was to be kept.
     */
    private void adopt(HubLocation found, HubLocation location, String finding) {
        store.write(directory, List.of(HubLifecycle.LIVE.put(HubEntry.newBuilder().setName(location.name().name())
                .setGroup(location.group()).setNumber(location.number()).setCreatedMillis(salvage.nowMillis())
                .setRetentionMillis(NodeWorkflows.MAX_RETENTION.toMillis()).build())));
        tell(location, finding + "; it will be paused, and keeps finished workflows until you set its retention");
        goOn(found, location, true);
    }

    private static HubLocation renamed(HubLocation location) {
        return new HubLocation(
                new HubName(location.name().account(), Repair.ADOPTED_PREFIX + location.number()), location.group(),
                location.number());
    }

    /** @param location where the hub is to serve; if that is not where it was found, its rows move */
    private void goOn(HubLocation found, HubLocation location, boolean adopted) {
        PartitionId partition = found.partition();
        Header header = store.get(partition, HubRows.header()).map(value -> HubRows.parse(Header.parser(), value))
                .orElse(Header.getDefaultInstance());
        boolean damaged = store.isHit(partition, KeyRange.ALL);
        if (damaged) {
            tell(location, "damaged; workflows and timers may be missing, be older, or be back; it will be paused");
            header = mend(partition, header);
        }
        Header.Builder next = header.toBuilder().setLastNumber(header.getLastNumber() + SKIPPED_NUMBERS);
        if ((adopted || damaged) && !header.getPaused()) {
            next.setPaused(true).setPausedSinceMillis(salvage.nowMillis());
        }
        store.write(partition, List.of(new RowOp.Put(HubRows.header(), next.build().toByteArray()), HubRows.CALLS.removal(),
                new RowOp.Delete(HubRows.restoredUntil())));
        if (!location.equals(found)) {
            store.scan(partition, new byte[0], null,
                    row -> store.write(location.partition(), List.of(new RowOp.Put(row.key(), row.value()))));
            store.write(partition, List.of(ALL_ROWS));
        }
    }

    private Header mend(PartitionId partition, Header found) {
        AtomicLong workflows = new AtomicLong();
        AtomicLong states = new AtomicLong();
        AtomicLong entities = new AtomicLong();
        Header header = new HubMending(store, partition, found).run(salvage.nowMillis(),
                id -> reportFirst(workflows, "workflow " + id), loss -> reportFirst(states, "durable entity " + loss),
                loss -> reportFirst(entities, "durable entity " + loss));
        reportRest(workflows, "workflows");
        reportRest(states, "lost states of durable entities");
        reportRest(entities, "durable entities");
        if (header.hasEntities()) {
            salvage.findings().detail("durable entities of which no row is left cannot be named, nor signals on their way");
        }
        return header;
    }

    private void reportFirst(AtomicLong count, String detail) {
        if (count.incrementAndGet() <= MAX_NAMED) {
            salvage.findings().detail(detail);
        }
    }

    private void reportRest(AtomicLong count, String things) {
        if (count.get() > MAX_NAMED) {
            salvage.findings().detail("and " + (count.get() - MAX_NAMED) + " more " + things);
        }
    }

    private List<HubEntry> entries(HubLifecycle lifecycle) {
        List<HubEntry> entries = new ArrayList<>();
        store.scan(directory, lifecycle.all().fromInclusive(), lifecycle.all().toExclusive(),
                row -> entries.add(HubRows.parse(HubEntry.parser(), row.value())));
        return entries;
    }

    private void tell(HubLocation location, String text) {
        salvage.findings().item("hub " + location.name() + ": " + text + " (group " + location.group() + ")");
    }
}
