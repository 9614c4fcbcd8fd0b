package io.lazuli.cli.project;

import java.util.Locale;

/** What {@code lazuli new} can write. Each has a folder of its name among the {@link Templates}. */
public enum ProjectKind {
    WORKER,
    QUEUE,
    WEB,
    JOB,
    ACTOR,
    ENTITY,
    WORKFLOW;

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
