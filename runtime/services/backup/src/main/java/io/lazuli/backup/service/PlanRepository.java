package io.lazuli.backup.service;

import io.lazuli.api.backup.BackupApi.Backup;
import io.lazuli.api.backup.BackupApi.Damage;
import io.lazuli.api.backup.BackupApi.Plan;
import io.lazuli.api.backup.BackupApi.Verification;
import io.lazuli.api.backup.BackupException;
import io.lazuli.api.backup.BackupSource;
import io.lazuli.backup.BackupResult;
import io.lazuli.backup.Generation;
import io.lazuli.backup.Progress;
import io.lazuli.backup.Repository;
import io.lazuli.backup.VerifyResult;
import io.lazuli.backup.destination.Destination;
import io.lazuli.kernel.Clock;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What a node does in its configured destination. All calls block. */
final class PlanRepository {

    private static final Logger LOG = LoggerFactory.getLogger(PlanRepository.class);
    private static final int MAX_DAMAGES = 10;
    private static final int MAX_SCAN_ATTEMPTS = 10;

    private final ScheduleSettings settings;
    private final Plan plan;
    private final BackupSource source;
    private final LedgerStore store;
    private final String node;
    private final Clock clock;
    private final AtomicInteger scansLeft = new AtomicInteger(MAX_SCAN_ATTEMPTS);

    PlanRepository(ScheduleSettings settings, BackupSource source, LedgerStore store, String node, Clock clock) {
        this.settings = settings;
        this.plan = settings.plan();
        this.source = source;
        this.store = store;
        this.node = node;
        this.clock = clock;
    }

    Generation backUp(boolean requested, Consumer<Progress> progress) {
        BackupResult result = open(repository -> repository.backup(source, settings.request(), progress));
        Backup backup = result.generation().summary(requested ? "request" : "schedule", node, plan.destination());
        LOG.info("backup {} is in {}; {} bytes were added", backup.id(), plan.destination(), result.writtenBytes());
        try {
            store.update(ledger -> ledger.withBackups(List.of(backup), clock.epochMillis())
                    .withPlan(plan.id(), state -> requested ? state.withRequested(backup.id()) : state));
        } catch (RuntimeException e) {
            LOG.warn("backup {} is made, but not recorded yet: {}", backup.id(), e.toString());
            scansLeft.set(MAX_SCAN_ATTEMPTS);
        }
        return result.generation();
    }

    /** Returns why unused data stay, or nothing. That is no failed backup: further tries would push out older generations. */
    String prune(Generation made) {
        try {
            return open(repository -> repository.prune(keep(repository, made), ignored -> { })).deferred();
        } catch (RuntimeException e) {
            return CloudCalls.describe(e);
        }
    }

    /** Requested backups stay beside the scheduled ones, or a few clicks would push out a week. */
    private int keep(Repository repository, Generation made) {
        List<String> requested = store.read().plan(plan.id()).map(PlanState::requested).orElse(List.of());
        if (requested.isEmpty()) {
            return plan.keep();
        }
        Map<Boolean, List<Generation>> byWholeness = repository.list().generations().reversed().stream()
                .filter(other -> other.cloud().equals(made.cloud()) && other.selection().equals(made.selection()))
                .collect(Collectors.partitioningBy(other -> other.gaps().isEmpty()));
        return Math.max(keepAmong(byWholeness.get(true), requested), keepAmong(byWholeness.get(false), requested));
    }

    private int keepAmong(List<Generation> newestFirst, List<String> requested) {
        int keep = plan.keep();
        for (int i = 0; i < Math.min(keep, newestFirst.size()); i++) {
            keep += requested.contains(newestFirst.get(i).id()) ? 1 : 0;
        }
        return keep;
    }

    /** A destination that has lost this node's last backup is damaged too, as when its disk is not mounted. */
    Verification verify(Consumer<Progress> progress) {
        Optional<String> expected = store.read().lastOfNodesIn(plan.destination()).filter(last -> last.node().equals(node))
                .map(Backup::id);
        Optional<String> absence = expected.flatMap(id -> whyNoneIsThere());
        VerifyResult result = absence.isPresent() ? new VerifyResult(List.of(), 0, List.of(), "")
                : open(repository -> repository.verify(settings.request().rateBytesPerSecond(), progress));
        // Ids sort by their times. A newer backup by command may have pruned the expected one.
        Optional<Damage> missing = expected.filter(id -> result.generations().stream().allMatch(found -> found.compareTo(id) < 0))
                .map(id -> new Damage("generations/" + id + ".json", absence.orElse("is missing"), 1));
        List<Damage> damages = Stream.concat(missing.stream(), result.damages().stream()
                        .map(damage -> new Damage(damage.file(), SafeText.of(damage.problem()), damage.generations().size())))
                .sorted(Comparator.comparingInt(Damage::generations).reversed()).toList();
        return new Verification(clock.epochMillis(), result.generations().size(), result.readBytes(), damages.size(),
                damages.stream().limit(MAX_DAMAGES).toList(), missing.isEmpty() ? result.advice()
                        : "The last backup, " + expected.orElseThrow() + ", was not found, so nothing can be restored from it.\n"
                                + "Check that the destination is connected, or make a backup now. Then verify again.");
    }

    /** A destination that is only busy proves nothing. */
    private Optional<String> whyNoneIsThere() {
        try {
            return open(Repository::isEmpty) ? Optional.of("is missing") : Optional.empty();
        } catch (BackupException e) {
            if (e.reason() != BackupException.Reason.FAILED || Thread.currentThread().isInterrupted()) {
                throw e;
            }
            return Optional.of("cannot be read: " + CloudCalls.describe(e));
        }
    }

    /** Once after the start, records this cloud's backups that the ledger lacks, such as those of earlier versions. */
    void scan() {
        if (!store.isOpen() || scansLeft.get() == 0) {
            return;
        }
        Optional<String> cloud = store.cloudId();
        int left = scansLeft.decrementAndGet();
        try {
            cloud.ifPresent(this::recordAllOf);
            scansLeft.compareAndSet(left, 0);
        } catch (BackupException e) {
            // A destination is created by its first backup, so this is usual.
            LOG.info("no earlier backups were found: {}", CloudCalls.describe(e));
        }
    }

    private void recordAllOf(String cloud) {
        List<Backup> found = open(Repository::list).generations().stream().filter(one -> one.cloud().equals(cloud))
                .map(one -> one.summary("unknown", node, plan.destination())).toList();
        store.update(ledger -> ledger.withFound(found, clock.epochMillis()));
    }

    private <T> T open(Function<Repository, T> work) {
        try (Destination destination = settings.destination().get()) {
            return work.apply(new Repository(destination));
        }
    }
}
