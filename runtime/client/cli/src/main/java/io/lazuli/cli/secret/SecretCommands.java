package io.lazuli.cli.secret;

import java.util.List;

/** The commands for secrets. */
public final class SecretCommands {

    public static final List<Class<?>> ALL = List.of(SecretCommand.class);

    private SecretCommands() {}
}
