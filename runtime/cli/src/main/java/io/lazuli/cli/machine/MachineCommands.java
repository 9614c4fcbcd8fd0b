package io.lazuli.cli.machine;

import java.util.List;

/** The commands that start and stop the cloud of this machine. */
public final class MachineCommands {

    public static final List<Class<?>> ALL = List.of(UpCommand.class, DownCommand.class);

    private MachineCommands() {}
}
