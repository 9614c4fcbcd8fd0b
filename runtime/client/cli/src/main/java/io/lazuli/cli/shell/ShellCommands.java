package io.lazuli.cli.shell;

import java.util.List;

/** The commands that set up a user's shell. */
public final class ShellCommands {

    public static final List<Class<?>> ALL = List.of(ContextCommand.class, CompletionCommand.class);

    private ShellCommands() {}
}
