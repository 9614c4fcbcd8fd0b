package io.lazuli.cli.deployment;

import java.util.List;

/** The commands that make, show and change deployments. */
public final class DeploymentCommands {

    public static final List<Class<?>> ALL = List.of(
            DeployCommand.class, PsCommand.class, ScaleCommand.class, SetCommand.class, ConfigCommand.class, DiffCommand.class,
            SwapCommand.class, ResumeCommand.class, RollbackCommand.class, HistoryCommand.class, StartCommand.class,
            StopCommand.class);

    private DeploymentCommands() {}
}
