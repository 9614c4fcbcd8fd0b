package io.lazuli.storage.workflow.service;

import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.Failures;
import io.lazuli.storage.workflow.WorkflowException;
import io.lazuli.storage.workflow.WorkflowException.Reason;
import io.lazuli.storage.workflow.client.Hubs;
import io.lazuli.storage.workflow.directory.HubLifecycle;
import io.lazuli.storage.workflow.directory.HubLocation;
import io.lazuli.storage.workflow.proto.Header;
import io.lazuli.storage.workflow.proto.HubEntry;
import io.lazuli.storage.workflow.rows.HubRows;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes what hubs no longer need: finished workflows after their retention, abandoned restores, and the rows of deleted hubs.
 * It reads rows, so a hub with nothing to purge sleeps on. Two nodes may run it at a time. It blocks.
 *
 * @param retentionMillis for hubs without one of their own
 */
record HubCleanup(Hubs hubs, Supplier<? extends Collection<Integer>> groups, long retentionMillis, Clock clock)
        implements Runnable {

    static final Duration ABANDONED_AFTER = Duration.ofDays(1);

    private static final Logger LOG = LoggerFactory.getLogger(HubCleanup.class);

    /**
     * The latest end of a workflow whose retention is over. The time of pauses does not count. A workflow that has ended between
     * two of them may be kept for longer, but at most for its retention after the last one.
     */
    static long lastExpiredEnd(Header header, long retentionMillis, long settledMillis) {
        long endMillis = settledMillis - retentionMillis;
        return endMillis >= header.getResumedMillis() ? endMillis : endMillis - header.getPauseMillis();
    }

    /** A failed step does not stop the others. The first failure is thrown at the end. */
    @Override
    public void run() {
        List<RuntimeException> failures = new ArrayList<>();
        for (String account : Blocking.await(hubs.directory().accounts())) {
            attempt(failures, () -> endRestoresAndDeletions(account));
            attempt(failures, () -> Blocking.await(hubs.list(account))
                    .forEach(entry -> attempt(failures, () -> purge(HubLocation.of(account, entry), entry))));
        }
        groups.get().forEach(group -> attempt(failures, () -> sweep(group)));
        if (!failures.isEmpty()) {
            throw failures.getFirst();
        }
    }

    private static void attempt(List<RuntimeException> failures, Runnable step) {
        try {
            if (!Thread.currentThread().isInterrupted()) {
                step.run();
            }
        } catch (RuntimeException e) {
            LOG.debug("a step of the upkeep of hubs has failed", e);
            if (!(e instanceof WorkflowException known && known.reason() == Reason.NO_HUB)) {
                failures.add(e);
            }
        }
    }

    private void endRestoresAndDeletions(String account) {
        for (HubEntry staged : Blocking.await(hubs.directory().list(account, HubLifecycle.STAGED))) {
            HubLocation location = HubLocation.of(account, staged);
            long writtenMillis = Blocking.await(hubs.rows(location).values(List.of(HubRows.restoredUntil()))).getFirst()
                    .map(value -> ByteBuffer.wrap(value).getLong()).orElse(staged.getCreatedMillis());
            if (clock.settledMillis() - writtenMillis > ABANDONED_AFTER.toMillis()) {
                LOG.info("the restore of the hub {} was abandoned; its rows are removed", location.name());
                Blocking.await(hubs.directory().discard(location));
            }
        }
        Blocking.await(hubs.directory().finishDeletions(account));
    }

    /** The header of a paused hub lacks the present pause, and the hub may be resumed before the purge arrives. */
    private void purge(HubLocation location, HubEntry entry) {
        long keptMillis = entry.getRetentionMillis() > 0 ? entry.getRetentionMillis() : retentionMillis;
        Blocking.await(hubs.rows(location).header()).filter(header -> !header.getPaused())
                .map(header -> lastExpiredEnd(header, keptMillis, clock.settledMillis())).filter(endMillis -> endMillis > 0)
                .ifPresent(endMillis -> awaitPatiently(hubs.client(location.name()).purgeEndedBy(endMillis)));
    }

    /** Each page of a purge has a time limit, but their number has none. */
    private static void awaitPatiently(CompletionStage<?> purge) {
        try {
            purge.toCompletableFuture().get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException e) {
            throw Failures.unchecked(Failures.cause(e));
        }
    }

    /**
     * Clears partitions that no entry names. A partition gets its entry before its first row, and the states are read in the
     * order in which entries move. So one that is missing here has been deleted for good.
     */
    private void sweep(int group) {
        Map<String, List<HubLocation>> found = Blocking.await(hubs.directory().locationsIn(group)).stream()
                .collect(Collectors.groupingBy(location -> location.name().account()));
        found.forEach((account, places) -> {
            Set<HubLocation> unnamed = new HashSet<>(places);
            for (HubLifecycle lifecycle : HubLifecycle.values()) {
                Blocking.await(hubs.directory().list(account, lifecycle))
                        .forEach(entry -> unnamed.remove(HubLocation.of(account, entry)));
            }
            for (HubLocation location : unnamed) {
                LOG.info("no directory names {}; its rows are removed", location.partition());
                Blocking.await(hubs.directory().clear(location));
            }
        });
    }
}
