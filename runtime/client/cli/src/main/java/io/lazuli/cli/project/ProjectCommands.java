package io.lazuli.cli.project;

import java.util.List;

/** The commands that help to write a role. */
public final class ProjectCommands {

    public static final List<Class<?>> ALL = List.of(NewCommand.class, DevCommand.class);

    private ProjectCommands() {}
}
