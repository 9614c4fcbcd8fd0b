package io.lazuli.cli.database;

import io.lazuli.api.database.DatabaseApi;
import io.lazuli.api.database.DatabaseApi.Database;
import io.lazuli.cli.admin.Reply;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.NumberOptions;
import java.util.UUID;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Creates a database, and waits until it serves. */
@Command(name = "create", description = "Creates a database, and prints its URLs. Only an owner gets them with the password.")
final class CreateDatabase extends NewDatabase {

    @Option(names = "--version", paramLabel = "N",
            description = "The major version of PostgreSQL (default: the newest that enough nodes have).")
    private Integer version;

    @Option(names = "--locale", paramLabel = "LOCALE", description = "A language whose order text has, such as de-DE."
            + " The default, C.UTF-8, knows all letters and sorts by code point. C knows only those of ASCII.")
    private String locale;

    @Option(names = "--timeout", paramLabel = "SECONDS", defaultValue = "120", converter = NumberOptions.Seconds.class,
            description = "How long to wait (default: ${DEFAULT-VALUE}).")
    private int timeoutSeconds;

    @Override
    public Integer call() {
        DatabaseClient client = new DatabaseClient(this);
        DatabaseApi.Create request = new DatabaseApi.Create(name(), UUID.randomUUID().toString(), version, locale);
        if (console().isTerminal()) {
            console().progress("creating " + name());
        }
        Reply<Database> made = client.repeat(DatabaseApi.CREATE, request);
        if (version != null && made.value().majorVersion() != version) {
            throw new CliException("a node with an earlier version of Lazuli has ignored --version, and has created " + name()
                    + " with PostgreSQL " + made.value().majorVersion() + "; delete that database, and upgrade the cloud first");
        }
        if (locale != null && !locale.equalsIgnoreCase("C") && made.value().locale().isEmpty()) {
            throw new CliException("a node with an earlier version of Lazuli has ignored --locale, and has created " + name()
                    + " with the locale C; delete that database, and upgrade the cloud first");
        }
        if (!made.value().serves()) {
            made = client.awaitServing(name(), 0, timeoutSeconds);
        }
        Database database = made.value();
        report(made, "Created " + name() + " in project " + database.project() + ": PostgreSQL " + database.majorVersion()
                + ", with " + copies(database) + ".");
        return 0;
    }

    private static String copies(Database database) {
        int wanted = database.wantedCopies();
        if (wanted == 1) {
            return "one copy until the cloud has three storage nodes";
        }
        return (database.copies().size() < wanted ? database.copies().size() + " of " : "") + wanted + " copies";
    }
}
