package io.lazuli.cli.entity;

import java.util.List;

/** The commands that reach entities and actors. */
public final class EntityCommands {

    public static final List<Class<?>> ALL = List.of(AskCommand.class, EntitiesCommand.class);

    private EntityCommands() {}
}
