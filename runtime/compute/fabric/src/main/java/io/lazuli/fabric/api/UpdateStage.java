package io.lazuli.fabric.api;

/** What an update is doing. */
public enum UpdateStage {
    /** The jobs of {@code before-update} run. No new instance has started. */
    MIGRATING,
    ROLLING,
    /** A person has to resume or cancel it. */
    PAUSED,
    /** The steps are undone, the last one first. */
    REVERTING
}
