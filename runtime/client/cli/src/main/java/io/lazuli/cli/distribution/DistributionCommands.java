package io.lazuli.cli.distribution;

import java.util.List;

/** The commands that work on Lazuli's own files. */
public final class DistributionCommands {

    public static final List<Class<?>> ALL = List.of(
            BuildCommand.class, PrepareCommand.class, JavaHomeCommand.class, RehearseCommand.class);

    private DistributionCommands() {}
}
