package io.lazuli.fabric.job;

import io.lazuli.fabric.api.DurableRecord;
import io.lazuli.kernel.NodeId;
import io.lazuli.spec.role.RoleSpec;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.pekko.persistence.typed.PersistenceId;

/**
 * What is stored about the jobs of a deployment.
 *
 * @param revision counts events, and goes on when the name is used again
 * @param epoch of the controller that wrote last
 * @param runs in the order of their numbers
 * @param cursors by role
 */
public record JobCoordinatorState(
        long revision, long epoch, int lastNumber, List<JobRun> runs, Map<String, ScheduleCursor> cursors)
        implements DurableRecord {

    public static final JobCoordinatorState EMPTY = new JobCoordinatorState(0, 0, 0, List.of(), Map.of());

    public static PersistenceId persistenceId(String deployment) {
        return PersistenceId.of("jobs", deployment);
    }

    public JobCoordinatorState apply(JobEvent event) {
        long next = revision + 1;
        return switch (event) {
            case JobEvent.Claimed e -> new JobCoordinatorState(next, e.epoch(), lastNumber, runs, cursors);
            case JobEvent.RunSaved(JobRun run) -> new JobCoordinatorState(
                    next, epoch, Math.max(lastNumber, run.number()),
                    Stream.concat(without(run.number()), Stream.of(run)).sorted(Comparator.comparingInt(JobRun::number)).toList(),
                    cursors);
            case JobEvent.RunForgotten e ->
                    new JobCoordinatorState(next, epoch, lastNumber, without(e.number()).toList(), cursors);
            case JobEvent.CursorsMoved e -> new JobCoordinatorState(next, epoch, lastNumber, runs, e.cursors());
            case JobEvent.Cleared e -> new JobCoordinatorState(next, epoch, 0, List.of(), Map.of());
        };
    }

    boolean isEmpty() {
        return runs.isEmpty() && cursors.isEmpty();
    }

    Stream<JobRun> active() {
        return runs.stream().filter(JobRun::isActive);
    }

    public List<RoleSpec> rolesOfActiveRuns() {
        return active().map(JobRun::role).toList();
    }

    Set<NodeId> busyNodes() {
        return active().flatMap(run -> run.start().stream()).map(JobRun.Start::node).collect(Collectors.toSet());
    }

    Optional<JobRun> newest(Predicate<JobRun> wanted) {
        return runs.reversed().stream().filter(wanted).findFirst();
    }

    Optional<JobRun> retryOf(JobRun run) {
        return runs.stream().filter(other -> other.number() > run.number() && other.attempt() > run.attempt()
                && other.isOf(run.role().name()) && other.cause().equals(run.cause())).findFirst();
    }

    private Stream<JobRun> without(int number) {
        return runs.stream().filter(run -> run.number() != number);
    }
}
