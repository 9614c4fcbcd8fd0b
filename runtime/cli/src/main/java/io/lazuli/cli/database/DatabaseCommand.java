package io.lazuli.cli.database;

import io.lazuli.api.Empty;
import io.lazuli.api.database.DatabaseApi;
import io.lazuli.cli.command.CloudCommand;
import io.lazuli.cli.command.Destroys;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Console;
import io.lazuli.cli.terminal.Keyboard;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code lazuli database}. */
@Command(name = "database", description = "Runs replicated PostgreSQL databases.", mixinStandardHelpOptions = true,
        synopsisSubcommandLabel = "COMMAND", subcommands = {
            CreateDatabase.class, DatabaseCommand.ListDatabases.class, DatabaseCommand.Show.class, DatabaseShell.class,
            QueryCommand.class, DatabaseCommand.Password.class, PrimaryChange.Switchover.class, PrimaryChange.Promote.class,
            DatabaseCommand.Delete.class})
public final class DatabaseCommand {

    @Command(name = "list", description = "Lists the databases with their states, sizes and connections.")
    static final class ListDatabases extends CloudCommand {

        @Option(names = "--json", description = "Print JSON.")
        private boolean json;

        @Override
        public Integer call() {
            print(new DatabaseClient(this).ask(DatabaseApi.LIST, Empty.INSTANCE), json, DatabaseText::table);
            return 0;
        }
    }

    @Command(name = "show", description = "Shows a database, its copies and what is wrong with it.")
    static final class Show extends OneDatabase {

        @Override
        public Integer call() {
            print(new DatabaseClient(this).show(name()), json(), DatabaseText::of);
            return 0;
        }
    }

    @Command(name = "password",
            description = "Prints the current login, its password and URLs, for an owner. The audit log records that.")
    static final class Password extends OneDatabase {

        @Destroys
        @Option(names = "--roll",
                description = "Change to the other login, with a new password. The current one works until the next roll.")
        private boolean roll;

        @Override
        public Integer call() {
            DatabaseClient client = new DatabaseClient(this);
            if (roll) {
                DatabaseApi.Roll request = new DatabaseApi.Roll(name(), client.show(name()).value().passwordVersion());
                DatabaseApi.Rolled rolled = client.repeat(DatabaseApi.ROLL, request).value();
                Console told = json() ? console().besideResults() : console();
                told.print("The login is " + rolled.user() + " now. The password of " + rolled.formerUser()
                        + " stays valid until the next roll.");
                rolled.deployments().forEach(sentence -> told.print(Console.plain(sentence)));
            }
            print(client.login(name()), json(), DatabaseText::of);
            return 0;
        }
    }

    @Destroys
    @Command(name = "delete", description = "Deletes a database with all its data. No deployment may name it.")
    static final class Delete extends OneDatabase {

        @Option(names = {"-y", "--yes"}, description = "Do not ask. It is needed where there is no terminal.")
        private boolean yes;

        @Override
        public Integer call() {
            DatabaseClient client = new DatabaseClient(this);
            DatabaseApi.Database database = client.show(name()).value();
            if (!yes) {
                Keyboard keyboard = Keyboard.find().orElseThrow(() -> new CliException(
                        "nothing was deleted: there is no terminal to ask; --yes deletes " + name() + " with all its data"));
                if (!keyboard.confirms("Delete database " + name() + " of project " + database.project() + " with all data?")) {
                    throw new CliException("nothing was deleted");
                }
            }
            client.delete(database);
            if (json()) {
                printJson(Map.of("deleted", name()));
            } else {
                console().print("Deleted " + name() + ".");
            }
            return 0;
        }
    }
}
