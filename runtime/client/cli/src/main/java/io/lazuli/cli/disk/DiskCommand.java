package io.lazuli.cli.disk;

import picocli.CommandLine.Command;

/** The group of the commands for further disks. They work on the disks' files, so the node need not run. */
@Command(name = "disk", synopsisSubcommandLabel = "COMMAND", mixinStandardHelpOptions = true,
        description = "Manages the further disks of a storage node on this machine.",
        subcommands = {AddDiskCommand.class, EmptyDiskCommand.class, ListDisksCommand.class})
public final class DiskCommand {}
