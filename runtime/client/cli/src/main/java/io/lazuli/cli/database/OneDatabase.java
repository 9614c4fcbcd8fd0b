package io.lazuli.cli.database;

import io.lazuli.cli.command.CloudCommand;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** A command that names a database, and can print JSON. */
abstract class OneDatabase extends CloudCommand {

    @Parameters(index = "0", paramLabel = "NAME", description = "The database.")
    private String name;

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    final String name() {
        return DatabaseClient.checked(name);
    }

    final boolean json() {
        return json;
    }

    final ArchiveClient archives() {
        return new ArchiveClient(adminOfCloud().inProject(options().project()), console());
    }
}
