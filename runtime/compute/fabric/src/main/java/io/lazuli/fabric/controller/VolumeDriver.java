package io.lazuli.fabric.controller;

import io.lazuli.fabric.controller.ComputeNode.Presence;
import io.lazuli.fabric.controller.Controller.Command;
import io.lazuli.fabric.controller.Controller.Tick;
import io.lazuli.fabric.controller.Controller.VolumesChanged;
import io.lazuli.fabric.controller.Controller.VolumesFailed;
import io.lazuli.fabric.controller.Controller.VolumesRead;
import io.lazuli.fabric.controller.VolumeHomes.Entry;
import io.lazuli.fabric.controller.VolumePlan.Change;
import io.lazuli.fabric.volume.Regrouping;
import io.lazuli.fabric.volume.VolumeCatalog;
import io.lazuli.kernel.Failures;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.FormatLevels;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.instance.InstanceSpec;
import io.lazuli.spec.instance.InstanceState;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * Keeps the {@link VolumeHomes} up to date, and stores the moves and regroupings of each {@link VolumePlan}. One exchange with
 * the catalog is under way at most. None is made before a deployment has a volume or a node is drained. A part of the
 * controller's actor.
 */
final class VolumeDriver {

    /** Between reads of moving volumes, in case a hint is lost. It is also the wait after a failure. */
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
    /** While nothing waits for a volume, only one of so many resyncs reads the records, which list all snapshots. */
    private static final int QUIET_RESYNCS = 12;

    /** @param deployments that were read; empty for all */
    record Reading(Optional<Set<String>> deployments, List<Entry> entries) {}

    private final ActorContext<Command> context;
    private final TimerScheduler<Command> timers;
    private final Fleet fleet;
    private final VolumeRecords records;
    private final Runnable unsubscribe;
    private final Set<String> outdated = new HashSet<>();
    private boolean allOutdated = true;
    private boolean busy;
    private boolean backingOff;
    private boolean failing;
    private long resyncs;

    VolumeDriver(ActorContext<Command> context, TimerScheduler<Command> timers, Fleet fleet, VolumeRecords records) {
        this.context = context;
        this.timers = timers;
        this.fleet = fleet;
        this.records = records;
        ActorRef<Command> self = context.getSelf();
        this.unsubscribe = records.catalog().map(catalog -> catalog.subscribe(key -> self.tell(new VolumesChanged(key))))
                .orElse(() -> { });
        if (records.catalog().isEmpty()) {
            fleet.homes().replaceAll(List.of());
        }
    }

    void close() {
        unsubscribe.run();
    }

    void onChanged(InstanceKey instance) {
        if (!allOutdated) {
            outdated.add(instance.deployment());
        }
        readOutdated();
    }

    void readAll() {
        allOutdated = true;
        readOutdated();
    }

    void onResync() {
        resyncs++;
        boolean quiet = fleet.computeNodes().stream().allMatch(node -> node.presence() == Presence.AVAILABLE)
                && fleet.deployments().stream().filter(VolumeSites::hasVolumes)
                        .flatMap(state -> state.desiredInstances().stream()).filter(InstanceSpec::hasVolumes)
                        .allMatch(this::isAtHome);
        if (!quiet || resyncs % QUIET_RESYNCS == 0) {
            readAll();
        }
    }

    private boolean isAtHome(InstanceSpec spec) {
        return fleet.homes().of(spec).stream().anyMatch(Entry::isHeld) && !fleet.homes().awaitsSnapshot(spec)
                && fleet.sighting(spec).status().filter(status -> status.state() == InstanceState.READY).isPresent();
    }

    void onPoll() {
        backingOff = false;
        fleet.homes().all().filter(Entry::isMoving).forEach(entry -> outdated.add(entry.instance().deployment()));
        readOutdated();
    }

    void readOutdated() {
        store(VolumePlan.EMPTY);
    }

    /** Drops the changes during another exchange. The plan after that has them again. */
    void store(VolumePlan plan) {
        boolean unchanged = plan.changes().isEmpty() && plan.regroupings().isEmpty();
        if (busy || backingOff || (unchanged && outdated.isEmpty() && !allOutdated) || !isNeeded()) {
            return;
        }
        plan.changes().forEach(change -> outdated.add(change.seen().instance().deployment()));
        plan.regroupings().forEach(layout -> outdated.add(layout.deployment()));
        Optional<Set<String>> deployments = allOutdated ? Optional.empty() : Optional.of(Set.copyOf(outdated));
        VolumeCatalog catalog = records.catalog().orElseThrow();
        outdated.clear();
        allOutdated = false;
        busy = true;
        context.pipeToSelf(CompletableFuture.supplyAsync(() -> exchange(catalog, plan, deployments), records.blocking()),
                (reading, failure) -> failure == null ? new VolumesRead(reading) : new VolumesFailed(failure));
    }

    /** A node that has yet to learn the format level would find no records. */
    private boolean isNeeded() {
        return records.catalog().isPresent() && FormatLevels.of(context.getSystem()).hasReached(FormatLevel.VOLUMES)
                && (!fleet.drained().isEmpty() || fleet.homes().all().findAny().isPresent() || fleet.wantsVolumes());
    }

    private static Reading exchange(VolumeCatalog catalog, VolumePlan plan, Optional<Set<String>> deployments) {
        plan.regroupings().forEach(layout -> catalog.update(layout.deployment(), all -> Regrouping.of(layout, all).volumes()));
        plan.changes().stream().collect(Collectors.groupingBy(change -> change.seen().instance().deployment()))
                .forEach((name, own) -> catalog.update(name, volumes -> Change.applyAll(own, volumes)));
        return new Reading(deployments, Entry.of(deployments
                .map(names -> names.stream().flatMap(name -> catalog.of(name).stream()).toList()).orElseGet(catalog::all)));
    }

    /** A plan must follow, which begins the next exchange. */
    void onRead(Reading reading) {
        busy = false;
        failing = false;
        reading.deployments().ifPresentOrElse(
                keys -> fleet.homes().replace(keys, reading.entries()), () -> fleet.homes().replaceAll(reading.entries()));
        if (fleet.homes().all().anyMatch(Entry::isMoving) && !timers.isTimerActive(Tick.VOLUMES)) {
            timers.startSingleTimer(Tick.VOLUMES, POLL_INTERVAL);
        }
    }

    void onFailed(Throwable failure) {
        if (!failing) {
            context.getLog().warn("the records of volumes cannot be read or changed; trying again: {}",
                    Failures.cause(failure).toString());
        }
        busy = false;
        failing = true;
        backingOff = true;
        allOutdated = true;
        timers.startSingleTimer(Tick.VOLUMES, POLL_INTERVAL);
    }
}
