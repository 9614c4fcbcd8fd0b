package io.lazuli.cli.machine;

import java.util.List;

/** The commands that start, stop and secure the cloud of this machine, and open its console. */
public final class MachineCommands {

    public static final List<Class<?>> ALL =
            List.of(UpCommand.class, DownCommand.class, SecureCommand.class, ConsoleCommand.class);

    private MachineCommands() {}
}
