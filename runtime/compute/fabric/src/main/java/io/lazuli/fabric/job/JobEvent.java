package io.lazuli.fabric.job;

import io.lazuli.fabric.api.DurableRecord;
import java.util.Map;

/** A change of a {@link JobCoordinatorState}. The events of one decision are stored atomically. */
public sealed interface JobEvent extends DurableRecord {

    /** A controller of this epoch writes from now on. */
    record Claimed(long epoch) implements JobEvent {}

    /** Adds the run, or replaces the one with its number. */
    record RunSaved(JobRun run) implements JobEvent {}

    /** The run is too old to be kept. */
    record RunForgotten(int number) implements JobEvent {}

    /** All cursors there are now, by role. */
    record CursorsMoved(Map<String, ScheduleCursor> cursors) implements JobEvent {}

    /** The deployment is being removed, and its last run has ended. */
    record Cleared() implements JobEvent {}
}
