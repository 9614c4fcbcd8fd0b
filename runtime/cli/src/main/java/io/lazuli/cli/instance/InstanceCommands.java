package io.lazuli.cli.instance;

import io.lazuli.cli.deployment.RestartCommand;
import java.util.List;

/** The commands that work on the instances of a deployment. */
public final class InstanceCommands {

    public static final List<Class<?>> ALL = List.of(RestartCommand.class, LogsCommand.class);

    private InstanceCommands() {}
}
