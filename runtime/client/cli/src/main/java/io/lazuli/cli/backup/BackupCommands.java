package io.lazuli.cli.backup;

import java.util.List;

/** The commands that keep data and bring them back. */
public final class BackupCommands {

    public static final List<Class<?>> ALL = List.of(BackupCommand.class, RestoreCommand.class, RecoverCommand.class);

    private BackupCommands() {}
}
