package io.lazuli.fabric.api;

import java.util.Map;

/** A command that ends instances of a deployment without a new package or new values, as the subject of a check for losses. */
public sealed interface EndingCommand {

    /** @param role empty for all roles */
    record RestartRoles(String role) implements EndingCommand {}

    record RestartInstance(String role, int index) implements EndingCommand {}

    record Stop() implements EndingCommand {}

    /** Unlike a stop, it is possible during an update. */
    record Remove() implements EndingCommand {}

    /** @param counts of instances, by role */
    record Scale(Map<String, Integer> counts) implements EndingCommand {}

    /** As {@link UpdateService#rollBack} takes it. */
    record RollBack(int version, UpdateService.Change change) implements EndingCommand {}

    record Swap(UpdateService.Change change) implements EndingCommand {}

    /** A new staged version ends the same instances. */
    record DiscardStaged() implements EndingCommand {}
}
