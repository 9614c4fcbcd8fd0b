package io.lazuli.cli.job;

import java.util.List;

/** The commands that start, show and stop runs. */
public final class JobCommands {

    public static final List<Class<?>> ALL = List.of(RunCommand.class, JobsCommand.class);

    private JobCommands() {}
}
