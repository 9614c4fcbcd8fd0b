package io.lazuli.storage.workflow.service;

import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.Clock;
import io.lazuli.storage.store.RowRange;
import io.lazuli.storage.workflow.WorkflowException;
import io.lazuli.storage.workflow.client.Hubs;
import io.lazuli.storage.workflow.directory.HubLocation;
import io.lazuli.storage.workflow.hub.HubReply;
import io.lazuli.storage.workflow.proto.EntityCounts;
import io.lazuli.storage.workflow.proto.Header;
import io.lazuli.storage.workflow.proto.HubEntry;
import io.lazuli.storage.workflow.rows.HubReader;
import io.lazuli.storage.workflow.rows.HubRows;
import io.lazuli.storage.workflow.rows.Phase;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Looks at all hubs of the cloud, for metrics and the doctor. It reads rows, and asks only a hub that has work to hand out. So
 * one whose workflows all sleep is not woken. It blocks.
 */
record HubSurvey(Hubs hubs, Clock clock) {

    static final int MAX_HUBS = 5_000;

    private static final int HUBS_AT_ONCE = 32;
    /** The store waits longer for a leader than a scrape waits for this. */
    private static final int TIMEOUT_SECONDS = 3;
    private static final HubReply.Overview IDLE = new HubReply.Overview(false, 0, 0, 0, List.of());
    private static final Logger LOG = LoggerFactory.getLogger(HubSurvey.class);

    /**
     * @param work empty for a paused hub
     * @param timerLagMillis for how long the earliest timer has been due; 0 for a paused hub
     */
    record HubObservation(HubLocation location, Header header, HubReply.Overview work, long timerLagMillis) {

        long count(Phase phase) {
            return header.getCountsOrDefault(phase.code(), 0);
        }

        EntityCounts entities() {
            return header.getEntities();
        }

        /** Held work is not among it, because the hold is its cause. */
        List<HubReply.LaneView> unserved() {
            return work.lanes().stream().filter(lane -> !lane.served() && !lane.held() && lane.open() > 0).toList();
        }
    }

    /** @param hubs all that exist, also those without a look */
    record Result(int hubs, List<HubObservation> observations) {}

    /** A group that has failed is not asked again, because each round would wait for its time-out. */
    Result take() {
        int count = 0;
        List<HubLocation> locations = new ArrayList<>();
        for (String account : Blocking.await(hubs.directory().accounts())) {
            List<HubEntry> entries = Blocking.await(hubs.list(account));
            count += entries.size();
            entries.stream().limit(MAX_HUBS - locations.size()).forEach(entry -> locations.add(HubLocation.of(account, entry)));
        }
        List<HubObservation> observations = new ArrayList<>();
        Set<Integer> failedGroups = new HashSet<>();
        for (int from = 0; from < locations.size(); from += HUBS_AT_ONCE) {
            Map<HubLocation, CompletableFuture<HubObservation>> round = new LinkedHashMap<>();
            locations.subList(from, Math.min(locations.size(), from + HUBS_AT_ONCE)).stream()
                    .filter(location -> !failedGroups.contains(location.group()))
                    .forEach(location ->
                    round.put(location, look(location).toCompletableFuture().orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS)));
            round.forEach((location, observation) -> {
                try {
                    observations.add(observation.join());
                } catch (CompletionException e) {
                    LOG.debug("the hub {} cannot be surveyed now: {}", location.name(), e.toString());
                    if (!(e.getCause() instanceof WorkflowException)) {
                        failedGroups.add(location.group());
                    }
                }
            });
        }
        return new Result(count, observations);
    }

    private CompletionStage<HubObservation> look(HubLocation location) {
        HubReader rows = hubs.rows(location);
        return rows.header().thenCompose(found -> {
            HubObservation idle = new HubObservation(location, found.orElse(Header.getDefaultInstance()), IDLE, 0);
            // No count tells of the scheduled signals of entities.
            if (idle.header.getPaused() || (!idle.header.hasEntities()
                    && Stream.of(Phase.values()).allMatch(phase -> phase.isFinished() || idle.count(phase) == 0))) {
                return CompletableFuture.completedStage(idle);
            }
            CompletionStage<Boolean> open = hasAny(rows, HubRows.TASK)
                    .thenCombine(hasAny(rows, HubRows.OPEN_EPISODE), Boolean::logicalOr);
            return lagMillis(rows, HubRows.MAIL).thenCombine(lagMillis(rows, HubRows.LONG_MAIL), Math::max)
                    .thenCompose(lag -> open.thenCompose(any -> any || lag > 0 ? hubs.client(location.name()).overview()
                            : CompletableFuture.completedStage(IDLE))
                            .thenApply(work -> new HubObservation(location, idle.header, work, lag)));
        });
    }

    private static CompletionStage<Boolean> hasAny(HubReader rows, byte tag) {
        return rows.page(RowRange.ascending(HubRows.first(tag), HubRows.end(tag), 1)).thenApply(page -> !page.rows().isEmpty());
    }

    /** Mail that is due at 0 is no timer. */
    private CompletionStage<Long> lagMillis(HubReader rows, byte tag) {
        long nowMillis = clock.epochMillis();
        return rows.page(RowRange.ascending(HubRows.mail(tag, 1, 0), HubRows.mail(tag, nowMillis, 0), 1))
                .thenApply(page -> page.rows().isEmpty() ? 0 : nowMillis - HubRows.millisOf(page.rows().getFirst().key()));
    }
}
