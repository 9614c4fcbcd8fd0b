package io.lazuli.storage.workflow.service;

import io.lazuli.api.monitor.HubFacts;
import io.lazuli.kernel.Blocking;
import io.lazuli.service.Hooks;
import io.lazuli.storage.store.RowRange;
import io.lazuli.storage.workflow.Events;
import io.lazuli.storage.workflow.HubName;
import io.lazuli.storage.workflow.WorkflowLimits;
import io.lazuli.storage.workflow.client.Selection;
import io.lazuli.storage.workflow.client.Snapshot;
import io.lazuli.storage.workflow.directory.HubLocation;
import io.lazuli.storage.workflow.hub.HubReply;
import io.lazuli.storage.workflow.rows.HubReader;
import io.lazuli.storage.workflow.rows.HubRows;
import io.lazuli.storage.workflow.rows.Phase;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Gathers the facts of hubs for the doctor, in an answer of bounded size. It blocks. */
record HubDiagnosis(HubSurvey survey, Hooks.ScaledRoles scaledRoles) implements Supplier<Object> {

    private static final int MAX_HUBS = 30;
    private static final int MAX_EXAMPLES = 3;
    private static final int MAX_NAMES = 5;
    private static final int MAX_REASON_CHARS = 400;
    /** For so long a role with a rule may take to start its first instance. */
    static final long WAKING_MILLIS = 120_000;
    private static final int ROLES_TIMEOUT_MILLIS = 1_000;
    private static final int ENTITIES_TIMEOUT_MILLIS = 2_000;
    private static final Logger LOG = LoggerFactory.getLogger(HubDiagnosis.class);
    private static final Selection HELD = new Selection(Set.of(Phase.HELD), 0, Selection.END_OF_TIME, "");

    @Override
    public HubFacts get() {
        HubSurvey.Result result = survey.take();
        Map<String, List<String>> scaled = result.observations().stream()
                .allMatch(observation -> observation.unserved().isEmpty())
                ? Map.of() : scaled();
        long nowMillis = survey.clock().epochMillis();
        Map<HubLocation, List<HubFacts.StuckEntity>> stuck = new HashMap<>();
        int unread = result.hubs() - result.observations().size() + findStuck(result.observations(), nowMillis, stuck);
        List<HubSurvey.HubObservation> notable = result.observations().stream()
                .map(observation -> withoutWaking(observation, scaled, nowMillis))
                .filter(observation -> observation.header().getPaused()
                || observation.count(Phase.HELD) > 0 || !observation.unserved().isEmpty()
                || stuck.containsKey(observation.location()) || !longHistories(observation).isEmpty()).toList();
        return new HubFacts(result.hubs(), unread, notable.size(), notable.stream().limit(MAX_HUBS)
                .map(observation -> describe(observation, stuck.getOrDefault(observation.location(), List.of()))).toList());
    }

    /** Searches the hubs with the most waiting operations and locks, and returns how many of them have not answered. */
    private int findStuck(
            List<HubSurvey.HubObservation> observations, long nowMillis, Map<HubLocation, List<HubFacts.StuckEntity>> found) {
        ToLongFunction<HubSurvey.HubObservation> load = hub -> hub.entities().getWaitingOperations() + hub.entities().getLocked();
        Map<HubLocation, CompletableFuture<List<HubFacts.StuckEntity>>> searches = observations.stream()
                .filter(hub -> !hub.header().getPaused() && load.applyAsLong(hub) > 0)
                .sorted(Comparator.comparingLong(load).reversed()).limit(MAX_HUBS)
                .collect(Collectors.toMap(HubSurvey.HubObservation::location, hub ->
                        new StuckEntities(survey.hubs().rows(hub.location()), hub.header().getResumedMillis(), nowMillis)
                                .find(MAX_EXAMPLES).toCompletableFuture()
                                .orTimeout(ENTITIES_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)));
        searches.forEach((location, search) -> {
            try {
                Optional.of(search.join()).filter(stuck -> !stuck.isEmpty()).ifPresent(stuck -> found.put(location, stuck));
            } catch (CompletionException e) {
                LOG.debug("the durable entities of the hub {} cannot be read now: {}", location.name(), e.toString());
            }
        });
        return (int) searches.values().stream().filter(CompletableFuture::isCompletedExceptionally).count();
    }

    private Map<String, List<String>> scaled() {
        return scaledRoles.all().toCompletableFuture().copy().orTimeout(ROLES_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)
                .exceptionally(failure -> {
                    LOG.debug("the roles with a rule are not known now: {}", failure.toString());
                    return Map.of();
                }).join();
    }

    /** Omits the recent backlog of autoscaled roles, whose instance is still starting. */
    static HubSurvey.HubObservation withoutWaking(
            HubSurvey.HubObservation observation, Map<String, List<String>> scaled, long nowMillis) {
        List<String> roles = observation.location().name().deployment().map(scaled::get).orElse(List.of());
        HubReply.Overview work = observation.work();
        List<HubReply.LaneView> lanes = work.lanes().stream()
                .filter(lane -> (lane.oldestMillis() > 0 && nowMillis - lane.oldestMillis() >= WAKING_MILLIS)
                        || roles.stream().noneMatch(role -> RoleBacklogs.belongs(lane.episodes(), lane.name(), role))).toList();
        return new HubSurvey.HubObservation(observation.location(), observation.header(),
                new HubReply.Overview(work.paused(), work.workers(), work.openEpisodes(), work.openTasks(), lanes),
                observation.timerLagMillis());
    }

    private HubFacts.Hub describe(HubSurvey.HubObservation observation, List<HubFacts.StuckEntity> stuck) {
        HubName name = observation.location().name();
        List<Snapshot> held = observation.count(Phase.HELD) == 0 ? List.of()
                : Blocking.await(survey.hubs().client(name).list(HELD, false, MAX_EXAMPLES, "", false)).values();
        return new HubFacts.Hub(name.account(), name.name(), observation.header().getPaused(), observation.count(Phase.HELD),
                held.stream().map(Snapshot::head).map(head ->
                        new HubFacts.Held(head.getId(), Events.shortened(head.getHold().getReason(), MAX_REASON_CHARS))).toList(),
                observation.unserved().stream().limit(MAX_NAMES).map(lane -> new HubFacts.Unserved(
                        lane.episodes(), lane.name(), lane.version(), lane.large(), lane.open(), lane.entities())).toList(),
                longHistories(observation), stuck);
    }

    private List<HubFacts.LongHistory> longHistories(HubSurvey.HubObservation observation) {
        if (observation.header().getBytes() == 0) {
            return List.of();
        }
        HubReader rows = survey.hubs().rows(observation.location());
        RowRange first = RowRange.ascending(HubRows.first(HubRows.LONG_HISTORY), HubRows.end(HubRows.LONG_HISTORY), MAX_EXAMPLES);
        return Blocking.await(rows.page(first)).rows().stream()
                .flatMap(row -> Blocking.await(rows.head(HubRows.idOf(row.key()))).stream())
                .map(head -> new HubFacts.LongHistory(head.getId(), head.getHistoryEvents(), WorkflowLimits.MAX_HISTORY_EVENTS,
                        head.getHistoryBytes(), WorkflowLimits.MAX_HISTORY_BYTES)).toList();
    }
}
