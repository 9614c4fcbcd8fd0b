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

    private final ArchiveCatalog catalog;
    private final ArchiveStore store;
    /** The blobs that each manifest referenced at the last sweep. Blobs are listed again only after that has changed. */
    private final Map<String, NeededBlobs> swept = new HashMap<>();

    ArchiveRetention(ArchiveCatalog catalog) {
        this.catalog = catalog;
        this.store = catalog.store();
    }

    /** A failure in one archive does not stop the work on the others. */
    @Override
    public void run() {
        Map<String, Long> createdMillis = store.all();
        swept.keySet().retainAll(createdMillis.keySet());
        if (createdMillis.isEmpty()) {
            return;
        }
        Set<String> live = catalog.node().require(Databases.class).list().stream().map(entry -> entry.definition().id())
                .collect(Collectors.toSet());
        Map<String, ArchiveManifest> kept = new HashMap<>();
        createdMillis.forEach((id, millis) -> {
            try {
                tend(id, millis, live.contains(id)).filter(any -> live.contains(id))
                        .ifPresent(manifest -> kept.put(id, manifest));
            } catch (RuntimeException e) {
                LOG.warn("the archive {} cannot be tended now: {}", id, ArchiveContext.words(e));
            }
        });
        kept.entrySet().stream().filter(each -> !each.getValue().ranges().isEmpty())
                .min(Comparator.comparingLong(each -> testDueMillis(each.getValue())))
                .filter(first -> testDueMillis(first.getValue()) <= catalog.node().clock().epochMillis())
                .ifPresent(first -> test(first.getKey(), first.getValue()));
    }

    /** Expiry uses the settled time, so that a wrong clock deletes no data. */
    private Optional<ArchiveManifest> tend(String id, long createdMillis, boolean live) {
        Clock clock = catalog.node().clock();
        boolean isOn = catalog.settings().isOn();
        long cutoffMillis = clock.settledMillis() - (isOn ? catalog.settings().retentionMillis() : GRACE.toMillis());
        long nowMillis = clock.epochMillis();
        Optional<ArchiveManifest> found = store.head(id);
        boolean expired = found.map(manifest -> isOn ? manifest.goneMillis() != 0 && manifest.goneMillis() < cutoffMillis
                        : Math.max(manifest.untilMillis(), manifest.goneMillis()) < cutoffMillis)
                .orElse(!live && clock.settledMillis() - createdMillis > GRACE.toMillis());
        if (expired) {
            store.erase(id);
            LOG.info("the archive of database '{}' has expired, and is erased", found.map(ArchiveManifest::name).orElse(id));
        }
        if (expired || !isOn) {
            return Optional.empty();
        }
        UnaryOperator<ArchiveManifest> aging = manifest -> live ? manifest.pruned(cutoffMillis) : manifest.gone(nowMillis);
        found = found.map(manifest -> aging.apply(manifest).equals(manifest) ? manifest : store.change(id, aging));
        found.filter(manifest -> !NeededBlobs.of(manifest).equals(swept.get(id))).ifPresent(manifest -> sweep(id));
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

    private long testDueMillis(ArchiveManifest manifest) {
        long intervalMillis = catalog.settings().testIntervalMillis();
        return Math.max(manifest.test().atMillis(), manifest.beganMillis())
                + (manifest.test().problem().isEmpty() ? intervalMillis
                        : Math.min(intervalMillis, FAILED_TEST_INTERVAL.toMillis()));
    }

    /** An archive is the most overdue until its test has ended, so the cloud runs one test at a time. */
    private void test(String id, ArchiveManifest manifest) {
        String key = id + "/" + manifest.test().atMillis();
        List<RestoreEndpoint.PollReply> replies = catalog.restoreClient().poll(key);
        if (replies.stream().allMatch(reply -> reply.state().isEmpty())) {
            List<String> nodes = Blocking.await(catalog.node().require(Supervisors.class).engines()).stream()
                    .filter(offer -> offer.majorVersions().contains(manifest.majorVersion())).map(EngineOffer::node).toList();
            if (nodes.isEmpty()) {
                ArchiveManifest.Outcome failed = new ArchiveManifest.Outcome(
                        catalog.node().clock().epochMillis(), "no storage node has PostgreSQL " + manifest.majorVersion());
                store.change(id, stored -> stored.tested(failed));
            } else {
                catalog.restoreClient().begin(key,
                        new RestoreEndpoint.Task(id, RestoreEndpoint.RecoveryTarget.LAST, 0, Optional.empty()), replies, nodes);
            }
        }
    }
}
