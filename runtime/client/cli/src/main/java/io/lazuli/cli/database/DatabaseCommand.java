package io.lazuli.cli.database;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lazuli.api.Empty;
import io.lazuli.api.Name;
import io.lazuli.api.database.ArchiveApi.Archive;
import io.lazuli.api.database.DatabaseApi;
import io.lazuli.api.database.LoginApi;
import io.lazuli.cli.admin.Reply;
import io.lazuli.cli.command.CloudCommand;
import io.lazuli.cli.command.Destroys;
import io.lazuli.cli.terminal.Console;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code lazuli database}. */
@Command(name = "database", description = "Runs replicated PostgreSQL databases.", mixinStandardHelpOptions = true,
        synopsisSubcommandLabel = "COMMAND", subcommands = {
            CreateDatabase.class, DatabaseCommand.ListDatabases.class, DatabaseCommand.Show.class, DatabaseShell.class,
            QueryCommand.class, ImportCommand.class, ExportCommand.class,
            SessionCommand.ListSessions.class, SessionCommand.ListLocks.class, SessionCommand.EndSession.class,
            DatabaseCommand.Password.class, PrimaryChange.Switchover.class, PrimaryChange.Promote.class,
            FromArchive.Restore.class, FromArchive.Copy.class, DeleteDatabase.class,
            LoginCommand.class, ServerCommands.Set.class, ServerCommands.Scratch.class, ServerCommands.Restart.class,
            ServerCommands.Log.class, ExtensionCommand.class})
public final class DatabaseCommand {

    @Command(name = "list", description = "Lists the databases with their states, sizes and connections.")
    static final class ListDatabases extends CloudCommand {

        @Option(names = "--deleted", description = "List the deleted databases that can still be restored.")
        private boolean deleted;

        @Option(names = "--json", description = "Print JSON.")
        private boolean json;

        @Override
        public Integer call() {
            if (deleted) {
                printDeleted(new ArchiveClient(admin(), console()).list("").stream()
                        .filter(archive -> archive.value().deletedAtMillis() != 0).toList());
            } else {
                print(new DatabaseClient(this).ask(DatabaseApi.LIST, Empty.INSTANCE), json, DatabaseText::table);
            }
            return 0;
        }

        private void printDeleted(List<Reply<Archive>> archives) {
            if (json) {
                printJson(Map.of("archives", archives));
            } else {
                console().print(ArchiveText.ofDeleted(Reply.values(archives)));
            }
        }
    }

    @Command(name = "show", description = "Shows a database, its copies, the times that can be restored, and problems.")
    static final class Show extends OneDatabase {

        @Override
        public Integer call() {
            Reply<DatabaseApi.Database> shown = new DatabaseClient(this).show(name());
            Optional<Reply<Archive>> archive = archives().of(shown.value());
            archive.ifPresent(found -> ((ObjectNode) shown.json()).set("archive", found.json()));
            print(shown, json(), database -> DatabaseText.of(database, archive.map(Reply::value)));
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

        @Option(names = "--login", paramLabel = "LOGIN", description = "One that 'login add' has made (default: the owner's).")
        private String login;

        @Override
        public Integer call() {
            DatabaseClient client = new DatabaseClient(this);
            if (roll) {
                DatabaseApi.Rolled rolled = roll(client, client.show(name()).value()).value();
                Console told = json() ? console().besideResults() : console();
                told.print("The login is " + rolled.user() + " now. The password of " + rolled.formerUser()
                        + " stays valid until the next roll.");
                rolled.deployments().forEach(sentence -> told.print(Console.plain(sentence)));
            }
            print(client.login(name(), login), json(), DatabaseText::of);
            return 0;
        }

        private Reply<DatabaseApi.Rolled> roll(DatabaseClient client, DatabaseApi.Database database) {
            if (login == null) {
                return client.repeat(DatabaseApi.ROLL, new DatabaseApi.Roll(name(), database.passwordVersion()));
            }
            int version = database.logins().stream().filter(each -> each.name().equals(login))
                    .mapToInt(LoginApi.ExtraLogin::passwordVersion).findAny().orElse(0);
            return client.repeat(LoginApi.ROLL, new LoginApi.Roll(name(), DatabaseClient.checked(Name.LOGIN, login), version));
        }
    }
}
