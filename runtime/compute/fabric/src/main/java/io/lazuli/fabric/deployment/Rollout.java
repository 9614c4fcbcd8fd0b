package io.lazuli.fabric.deployment;

import io.lazuli.fabric.api.UpdatePolicy;
import io.lazuli.fabric.api.UpdateService;
import io.lazuli.fabric.api.UpdateStage;
import io.lazuli.fabric.deployment.DesiredCopy.Use;
import io.lazuli.spec.instance.InstanceKey;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Which copies run at each step of an update. A step is a batch of one update domain: all its web instances, and
 * {@code max-unavailable} instances of each other role. An instance's step depends on its index alone, so scaling does not
 * disturb an update. Roles that are new start in the first step; instances without a successor stop at the end.
 *
 * <p>A role whose volumes are migrated stops before the jobs, and all its instances start in the first step. So its old code
 * meets the migrated data only if the update is undone. A role that a job depends on is replaced before that job, with all its
 * instances at once. The roles that share volumes all change in the first step ({@link GroupUpdate}).
 */
final class Rollout {

    private static final int STEPS_PER_DOMAIN = 10_000;
    /** After all others. It replaces nothing: the new version is watched while it has all the work. */
    static final int LAST_STEP = UpdatePolicy.UPDATE_DOMAINS * STEPS_PER_DOMAIN;
    /** The first roles with a sign-in change last and together. By then their callers have the secret that passes it. */
    private static final int SIGN_IN_STEP = LAST_STEP - 1;

    private final Update update;
    private final GroupUpdate group;
    private final Set<String> migratedRoles;
    private final Set<String> awaitedRoles;
    private final Set<String> earlyRoles;
    private final List<DesiredCopy> oldCopies;
    private final List<DesiredCopy> newCopies;
    /** The old copies that take part in the steps. */
    private final SortedMap<InstanceKey, DesiredCopy> rolling = new TreeMap<>();
    private final NavigableMap<Integer, List<DesiredCopy>> newCopiesByStep = new TreeMap<>();

    Rollout(String deployment, Version current, Update update) {
        this.update = update;
        this.group = new GroupUpdate(current, update);
        this.migratedRoles = update.migratedRoles(current);
        this.awaitedRoles = update.awaitedRoles(current);
        this.earlyRoles = update.earlyRoles(current);
        boolean endsGroup = group.endsFormerGroup();
        this.newCopies = update.target().copies(deployment).stream()
                .map(copy -> endsGroup && copy.spec().inGroup() ? copy.awaitingRuns() : copy).toList();
        List<DesiredCopy> former = current.copies(deployment).stream().filter(copy -> !endsGroup || !isOfGroup(copy)).toList();
        this.oldCopies = update.stage() == UpdateStage.REVERTING ? former
                : former.stream().filter(copy -> !isMigrated(copy)).map(this::renumbered).toList();
        oldCopies.stream().filter(this::rolls).forEach(copy -> rolling.put(copy.spec().key(), copy));
        boolean callersLackSecret = !current.needsRoleSecret();
        for (DesiredCopy copy : newCopies) {
            DesiredCopy old = rolling.get(copy.spec().key());
            if (rolls(copy) && (old == null || old.spec().generation() != copy.spec().generation())) {
                int step = current.role(copy.spec().key().role()).isEmpty() || isMigrated(copy) || isEarly(copy)
                        || isOfGroup(copy) ? 0
                        : callersLackSecret && copy.spec().options().hasSignIn() ? SIGN_IN_STEP : stepOf(copy);
                newCopiesByStep.computeIfAbsent(step, first -> new ArrayList<>()).add(copy);
            }
        }
    }

    /** An unchanged image or group gets the new version number at once, so it has its snapshot before new code uses it. */
    private DesiredCopy renumbered(DesiredCopy old) {
        if (old.spec().inGroup() && rolls(old) && group.hasSwitched()) {
            return old.usingVolumesAs(update.target().number());
        }
        boolean due = isEarly(old) || (rolls(old) && old.spec().options().hasImage() && old.spec().hasVolumes());
        return !due ? old : newCopies.stream().filter(copy -> copy.spec().copy().equals(old.spec().copy())).findAny().orElse(old);
    }

    private boolean isMigrated(DesiredCopy copy) {
        return migratedRoles.contains(copy.spec().key().role());
    }

    private boolean isOfGroup(DesiredCopy copy) {
        return group.roles().contains(copy.spec().key().role());
    }

    private boolean isEarly(DesiredCopy copy) {
        return earlyRoles.contains(copy.spec().key().role());
    }

    private boolean rolls(DesiredCopy copy) {
        return switch (update.cause()) {
            case DEPLOY, SET, ROLLBACK -> true;
            case SWAP -> !copy.isWeb();
            case STAGE -> false;
        };
    }

    private static int stepOf(DesiredCopy copy) {
        int index = copy.spec().key().index();
        int batch = copy.spec().overlaps() ? 0
                : index / UpdatePolicy.UPDATE_DOMAINS / Math.max(1, copy.spec().options().maxUnavailable());
        return index % UpdatePolicy.UPDATE_DOMAINS * STEPS_PER_DOMAIN + batch;
    }

    List<DesiredCopy> copies() {
        if (update.isBeforeSteps()) {
            return copiesBeforeSteps();
        }
        Stream<DesiredCopy> beside = switch (update.cause()) {
            case DEPLOY, SET, ROLLBACK -> Stream.empty();
            case STAGE -> Stream.concat(oldCopies.stream(), web(newCopies, Use.STAGED, true));
            case SWAP -> update.stage() == UpdateStage.REVERTING
                    ? Stream.concat(web(oldCopies, Use.PRIMARY, false), web(newCopies, Use.STAGED, false))
                    : Stream.concat(web(newCopies, Use.PRIMARY, true), web(oldCopies, Use.STAGED, false));
        };
        return Stream.concat(rollingCopies(), beside).toList();
    }

    /** What the jobs wait for is watched, so that their wait has an end. */
    private List<DesiredCopy> copiesBeforeSteps() {
        SortedMap<InstanceKey, DesiredCopy> early = new TreeMap<>();
        newCopies.stream().filter(this::isEarly).forEach(copy -> early.put(copy.spec().key(), copy.as(Use.PRIMARY, true)));
        List<DesiredCopy> copies = new ArrayList<>(early.values());
        for (DesiredCopy old : oldCopies) {
            DesiredCopy next = early.get(old.spec().key());
            if (next == null) {
                copies.add(old.as(Use.PRIMARY, awaitedRoles.contains(old.spec().key().role())));
            } else if (next.spec().generation() != old.spec().generation() && old.spec().overlaps()
                    && !next.spec().options().volumes().forbidsOverlap()) {
                copies.add(old.as(Use.OUTGOING, false));
            }
        }
        // A role that leaves the group has no volume that could hold it back.
        newCopies.stream().filter(copy -> isMigrated(copy) && !isEarly(copy) && copy.spec().hasVolumes())
                .map(DesiredCopy::awaitingJobs).forEach(copies::add);
        return copies;
    }

    static Stream<DesiredCopy> web(List<DesiredCopy> copies, Use use, boolean watched) {
        return copies.stream().filter(DesiredCopy::isWeb).map(copy -> copy.as(use, watched));
    }

    private Stream<DesiredCopy> rollingCopies() {
        boolean reverting = update.stage() == UpdateStage.REVERTING;
        SortedMap<InstanceKey, DesiredCopy> primary = new TreeMap<>(rolling);
        List<DesiredCopy> outgoing = new ArrayList<>();
        // Code that has ended a node does not wait for its step to be undone: it would end the next one.
        Predicate<DesiredCopy> mayRun = copy -> !reverting || copy.endedNodes().isEmpty();
        newCopiesByStep.headMap(update.step(), !reverting).values().stream().flatMap(List::stream).filter(mayRun)
                .forEach(copy -> primary.put(copy.spec().key(), copy.as(Use.PRIMARY, !reverting)));
        for (DesiredCopy copy : newCopiesByStep.getOrDefault(update.step(), List.of())) {
            DesiredCopy old = rolling.get(copy.spec().key());
            if (old != null && reverting) {
                primary.put(old.spec().key(), old.as(Use.PRIMARY, true));
            }
            if (old != null && (update.stage() != UpdateStage.PAUSED || update.halted()) && mayRun.test(copy)) {
                outgoing.add(reverting ? copy : old);
            }
        }
        return Stream.concat(primary.values().stream(),
                outgoing.stream().filter(copy -> copy.spec().overlaps())
                        .filter(copy -> !primary.get(copy.spec().key()).spec().options().volumes().forbidsOverlap())
                        .map(copy -> copy.as(Use.OUTGOING, false)));
    }

    /** The update at its first step. */
    Update begun() {
        return update.at(UpdateStage.ROLLING, stepAfter(-1));
    }

    /** The update when its step is done, or when it is resumed; empty if that ends it. */
    Optional<Update> advanced() {
        int next = stepAfter(update.step());
        return switch (update.stage()) {
            case MIGRATING -> Optional.of(update.jobsAfterRound() < update.target().beforeUpdate().size()
                    ? update.at(UpdateStage.MIGRATING, update.jobsAfterRound()) : begun());
            case PAUSED -> Optional.of(update.halted() ? update.retried() : update.at(UpdateStage.ROLLING, next));
            case REVERTING -> revertingAt(newCopiesByStep.lowerKey(update.step()));
            case ROLLING -> update.step() == LAST_STEP ? Optional.empty() : Optional.of(
                    pausesBefore(next) ? update.at(UpdateStage.PAUSED, update.step()) : update.at(UpdateStage.ROLLING, next));
        };
    }

    private boolean pausesBefore(int next) {
        int wanted = update.policy().pauseAfterDomains();
        return wanted > 0 && domain(next) != domain(update.step())
                && newCopiesByStep.headMap(next).keySet().stream().map(Rollout::domain).distinct().count() >= wanted;
    }

    /** The update on its way back; empty if there is nothing to undo. */
    Optional<Update> reversed() {
        return update.stage() == UpdateStage.MIGRATING ? Optional.empty() : revertingAt(newCopiesByStep.floorKey(update.step()));
    }

    /** @param step null if there is none */
    private Optional<Update> revertingAt(Integer step) {
        return Optional.ofNullable(step).map(at -> update.at(UpdateStage.REVERTING, at));
    }

    private int stepAfter(int step) {
        return Objects.requireNonNullElse(newCopiesByStep.higherKey(step), LAST_STEP);
    }

    private static int domain(int step) {
        return step / STEPS_PER_DOMAIN;
    }

    UpdateService.Progress progress() {
        List<UpdateService.Step> steps = newCopiesByStep.entrySet().stream().map(step -> new UpdateService.Step(
                domain(step.getKey()), step.getValue().stream().map(copy -> copy.spec().key()).toList())).toList();
        return new UpdateService.Progress(update.target().number(), update.stage(),
                update.isBeforeSteps() ? 0 : newCopiesByStep.headMap(update.step()).size(), steps);
    }
}
