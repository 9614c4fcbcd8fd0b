package io.lazuli.storage.workflow.service;

import io.lazuli.service.Samples;
import io.lazuli.storage.workflow.HubName;
import io.lazuli.storage.workflow.hub.HubReply;
import io.lazuli.storage.workflow.proto.EntityCounts;
import io.lazuli.storage.workflow.rows.Phase;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The metrics of hubs. Each node reports its own workers, and one reports all else. It blocks.
 *
 * @param responsible whether this node is that one
 * @param maxNames so many hubs have series of their own, and the rest share those of {@code other}
 */
record HubSamples(HubSurvey survey, BooleanSupplier responsible, int maxNames) implements Consumer<Samples> {

    private static final HubName OTHER = new HubName("other", "other");
    private static final double MILLIS_PER_SECOND = 1e3;
    /** Hubs that need a person keep their names first. */
    private static final Comparator<HubSurvey.HubObservation> WEIGHT = Comparator
            .<HubSurvey.HubObservation, Boolean>comparing(look -> look.header().getPaused() || look.count(Phase.HELD) > 0)
            .thenComparingLong(
                    look -> look.entities().getWaitingOperations() + look.work().openEpisodes() + look.work().openTasks())
            .thenComparingLong(look -> Stream.of(Phase.values()).mapToLong(look::count).sum() + look.entities().getEntities());

    @Override
    public void accept(Samples samples) {
        named(survey.hubs().workers().entrySet(), Map.Entry.comparingByValue(), Map.Entry::getKey).forEach((hub, counts) ->
                samples.gauge("lazuli.workflow.workers", "Workers that are connected to this node",
                        sum(counts, Map.Entry::getValue), labels(hub)));
        if (responsible.getAsBoolean()) {
            HubSurvey.Result result = survey.take();
            samples.gauge("lazuli.workflow.hubs", "Hubs of the cloud", result.hubs());
            named(result.observations(), WEIGHT, look -> look.location().name())
                    .forEach((hub, observations) -> add(samples, hub, observations));
        }
    }

    private void add(Samples samples, HubName hub, List<HubSurvey.HubObservation> observations) {
        for (Phase phase : Phase.values()) {
            samples.gauge("lazuli.workflows", "Workflows that are stored", sum(observations, look -> look.count(phase)),
                    labels(hub, "status", phase.word()));
        }
        samples.flag("lazuli.workflow.hub.paused", "Whether the hub waits to be resumed",
                observations.stream().anyMatch(look -> look.header().getPaused()), labels(hub));
        samples.gauge("lazuli.workflow.stored.bytes", "Events, custom statuses, and states and operations of durable entities",
                sum(observations, look -> look.header().getBytes()), labels(hub));
        String open = "Work that waits for a worker or is out";
        samples.gauge("lazuli.workflow.open.work", open, sum(observations, look -> look.work().openEpisodes()),
                labels(hub, "kind", "episode"));
        samples.gauge("lazuli.workflow.open.work", open, sum(observations, look -> look.work().openTasks()),
                labels(hub, "kind", "activity"));
        samples.gauge("lazuli.workflow.unserved.work", "Open work that no connected worker can take",
                sum(observations, look -> sum(look.unserved(), HubReply.LaneView::open)), labels(hub));
        long nowMillis = survey.clock().epochMillis();
        long oldestMillis = observations.stream().flatMap(look -> look.work().lanes().stream())
                .filter(lane -> !lane.held() && lane.oldestMillis() > 0).mapToLong(HubReply.LaneView::oldestMillis)
                .reduce(nowMillis, Math::min);
        samples.gauge("lazuli.workflow.oldest.work.age.seconds", "0 if none waits for a worker",
                (nowMillis - oldestMillis) / MILLIS_PER_SECOND, labels(hub));
        samples.gauge("lazuli.workflow.timer.lag.seconds", "For how long the earliest timer has been due",
                observations.stream().mapToLong(HubSurvey.HubObservation::timerLagMillis).max().orElse(0) / MILLIS_PER_SECOND,
                labels(hub));
        if (observations.stream().anyMatch(look -> look.header().hasEntities())) {
            addEntities(samples, hub, observations.stream().map(HubSurvey.HubObservation::entities).toList());
        }
    }

    private static void addEntities(Samples samples, HubName hub, List<EntityCounts> counts) {
        samples.gauge("lazuli.workflow.entities", "Durable entities that have a state",
                sum(counts, EntityCounts::getEntities), labels(hub));
        samples.gauge("lazuli.workflow.entities.locked", "Durable entities that a workflow has locked",
                sum(counts, EntityCounts::getLocked), labels(hub));
        samples.gauge("lazuli.workflow.entity.waiting.operations", "Operations that are due and have not finished",
                sum(counts, EntityCounts::getWaitingOperations), labels(hub));
        // The hubs that share a series change, and each change would look like an increase.
        if (!hub.equals(OTHER)) {
            samples.counter("lazuli.workflow.entity.operations", "Operations that have finished in the life of the hub",
                    sum(counts, EntityCounts::getFinishedOperations), labels(hub));
            samples.counter("lazuli.workflow.entity.failed.signals", "Operations that have failed and had no caller",
                    sum(counts, EntityCounts::getFailedSignals), labels(hub));
        }
    }

    private <T> Map<HubName, List<T>> named(Collection<T> values, Comparator<T> weight, Function<T, HubName> name) {
        Set<HubName> own = values.stream().sorted(weight.reversed()).limit(maxNames).map(name).collect(Collectors.toSet());
        return values.stream().collect(Collectors.groupingBy(name.andThen(hub -> own.contains(hub) ? hub : OTHER)));
    }

    private static <T> long sum(List<T> values, ToLongFunction<T> number) {
        return values.stream().mapToLong(number).sum();
    }

    private static String[] labels(HubName hub, String... more) {
        return Stream.concat(Stream.of("account", hub.account(), "hub", hub.name()), Stream.of(more)).toArray(String[]::new);
    }
}
