package io.lazuli.database.archive;

import io.lazuli.database.model.Databases;
import io.lazuli.database.model.EngineOffer;
import io.lazuli.database.model.Supervisors;
import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.Clock;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Enforces the retention of all archives, deletes unreferenced blobs, and starts test restores. It runs on the leader. */
final class ArchiveRetention implements Runnable {

    private static final Logger LOG = LoggerFactory.getLogger(ArchiveRetention.class);
    /** Protects an archive that has no manifest yet, and all archives while archiving is off, perhaps on this node alone. */
    private static final Duration GRACE = Duration.ofDays(1);
    private static final Duration FAILED_TEST_INTERVAL = Duration.ofHours(6);

    private final ArchiveCatalog shelf;
    private final ArchiveStore store;
    /** The blobs that each manifest referenced at the last sweep. Blobs are listed again only after that has changed. */
    private final Map<String, NeededBlobs> swept = new HashMap<>();

    ArchiveRetention(ArchiveCatalog shelf) {
        this.shelf = shelf;
        this.store = shelf.store();
    }

    /** A failure in one archive does not stop the work on the others. */
    @Override
    public void run() {
        Map<String, Long> createdMillis = store.all();
        swept.keySet().retainAll(createdMillis.keySet());
        if (createdMillis.isEmpty()) {
            return;
        }
        Set<String> live = shelf.node().require(Databases.class).list().stream().map(entry -> entry.definition().id())
                .collect(Collectors.toSet());
        Map<String, ArchiveManifest> kept = new HashMap<>();
        createdMillis.forEach((id, millis) -> {
            try {
                tend(id, millis, live.contains(id)).filter(any -> live.contains(id)).ifPresent(head -> kept.put(id, head));
            } catch (RuntimeException e) {
                LOG.warn("the archive {} cannot be tended now: {}", id, ArchiveContext.words(e));
            }
        });
        kept.entrySet().stream().filter(each -> !each.getValue().ranges().isEmpty())
                .min(Comparator.comparingLong(each -> testDueMillis(each.getValue())))
                .filter(first -> testDueMillis(first.getValue()) <= shelf.node().clock().epochMillis())
                .ifPresent(first -> test(first.getKey(), first.getValue()));
    }

    /** Expiry uses the settled time, so that a wrong clock deletes no data. */
    private Optional<ArchiveManifest> tend(String id, long createdMillis, boolean live) {
        Clock clock = shelf.node().clock();
        boolean isOn = shelf.settings().isOn();
        long cutoffMillis = clock.settledMillis() - (isOn ? shelf.settings().retentionMillis() : GRACE.toMillis());
        long nowMillis = clock.epochMillis();
        Optional<ArchiveManifest> found = store.head(id);
        boolean expired = found.map(head -> isOn ? head.goneMillis() != 0 && head.goneMillis() < cutoffMillis
                        : Math.max(head.untilMillis(), head.goneMillis()) < cutoffMillis)
                .orElse(!live && clock.settledMillis() - createdMillis > GRACE.toMillis());
        if (expired) {
            store.erase(id);
            LOG.info("the archive of database '{}' has expired, and is erased", found.map(ArchiveManifest::name).orElse(id));
        }
        if (expired || !isOn) {
            return Optional.empty();
        }
        UnaryOperator<ArchiveManifest> aging = head -> live ? head.pruned(cutoffMillis) : head.gone(nowMillis);
        found = found.map(head -> aging.apply(head).equals(head) ? head : store.change(id, aging));
        found.filter(head -> !NeededBlobs.of(head).equals(swept.get(id))).ifPresent(head -> sweep(id));
        return found;
    }

    /**
     * A manifest references a WAL range or a base backup before its first blob is written. So the manifest is read after the
     * listing.
     */
    private void sweep(String id) {
        List<String> names = store.list(id, "", null, null);
        store.head(id).map(NeededBlobs::of).ifPresent(needed -> {
            names.stream().filter(name -> !needed.has(name)).forEach(name -> store.delete(id, name));
            swept.put(id, needed);
        });
    }

    private long testDueMillis(ArchiveManifest head) {
        long intervalMillis = shelf.settings().testIntervalMillis();
        return Math.max(head.test().atMillis(), head.beganMillis())
                + (head.test().problem().isEmpty() ? intervalMillis : Math.min(intervalMillis, FAILED_TEST_INTERVAL.toMillis()));
    }

    /** An archive is the most overdue until its test has ended, so the cloud runs one test at a time. */
    private void test(String id, ArchiveManifest head) {
        String key = id + "/" + head.test().atMillis();
        List<RestoreEndpoint.PollReply> desks = shelf.desks().look(key);
        if (desks.stream().allMatch(desk -> desk.state().isEmpty())) {
            List<String> nodes = Blocking.await(shelf.node().require(Supervisors.class).engines()).stream()
                    .filter(offer -> offer.majorVersions().contains(head.majorVersion())).map(EngineOffer::node).toList();
            if (nodes.isEmpty()) {
                ArchiveManifest.Outcome failed = new ArchiveManifest.Outcome(
                        shelf.node().clock().epochMillis(), "no storage node has PostgreSQL " + head.majorVersion());
                store.change(id, stored -> stored.tested(failed));
            } else {
                shelf.desks().begin(key, new RestoreEndpoint.Task(id, RestoreEndpoint.RecoveryTarget.LAST, 0, Optional.empty()), desks, nodes);
            }
        }
    }
}
