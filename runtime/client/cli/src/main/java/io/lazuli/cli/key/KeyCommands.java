package io.lazuli.cli.key;

import java.util.List;

/** The commands for the master key. */
public final class KeyCommands {

    public static final List<Class<?>> ALL = List.of(KeyCommand.class);

    private KeyCommands() {}
}
