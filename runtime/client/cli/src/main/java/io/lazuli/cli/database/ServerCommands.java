package io.lazuli.cli.database;

import io.lazuli.api.database.DatabaseApi;
import io.lazuli.api.database.DatabaseApi.Database;
import io.lazuli.api.database.OptionApi;
import io.lazuli.cli.admin.Reply;
import io.lazuli.cli.command.Destroys;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Console;
import io.lazuli.cli.terminal.NumberOptions;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands that set, restart and read the servers of a database. */
final class ServerCommands {

    private ServerCommands() {}

    private abstract static class Restarting extends OneDatabase {

        @Option(names = "--timeout", paramLabel = "SECONDS", defaultValue = "300", converter = NumberOptions.Seconds.class,
                description = "How long to wait for the restart (default: ${DEFAULT-VALUE}).")
        private int timeoutSeconds;

        final Reply<Database> awaitRestarted(DatabaseClient client) {
            return client.awaitRestarted(name(), timeoutSeconds);
        }
    }

    @Command(name = "set", description = {"Changes settings of a database. An empty value restores the default.",
        "The settings are work_mem, maintenance_work_mem, effective_cache_size, hot_standby_feedback, log_lock_waits and"
                + " log_min_duration_statement, and two for which the servers restart: max_connections and shared_buffers."})
    static final class Set extends Restarting {

        @Parameters(index = "1..*", arity = "1..*", paramLabel = "SETTING=VALUE", description = "Such as work_mem=16MB.")
        private List<String> settings;

        @Override
        public Integer call() {
            Map<String, String> values = new LinkedHashMap<>();
            for (String setting : settings) {
                String[] parts = setting.split("=", 2);
                if (parts.length < 2) {
                    throw new CliException("'" + setting + "' must be SETTING=VALUE, or SETTING= for the default");
                }
                values.put(parts[0], parts[1]);
            }
            DatabaseClient client = new DatabaseClient(this);
            Reply<Database> stored = client.repeat(OptionApi.SET, new OptionApi.Change(name(), new OptionApi.Settings(values)));
            Reply<Database> after = stored.value().restarting() ? awaitRestarted(client) : stored;
            if (!after.value().settings().equals(stored.value().settings())) {
                throw new CliException(name() + " has " + DatabaseText.settings(after.value()) + " now. "
                        + (after.value().notes().isEmpty() ? "" : after.value().notes().getLast()));
            }
            print(after, json(), database -> name() + " has " + DatabaseText.settings(database) + ".");
            return 0;
        }
    }

    @Destroys
    @Command(name = "restart", description = "Restarts the standbys one by one, and then the primary by a switchover."
            + " No commit is lost, but all sessions end.")
    static final class Restart extends Restarting {

        @Override
        public Integer call() {
            DatabaseClient client = new DatabaseClient(this);
            client.repeat(OptionApi.RESTART, new DatabaseApi.OfDatabase(name()));
            print(awaitRestarted(client), json(),
                    database -> "Restarted " + name() + ". Its primary is on " + database.primary() + ".");
            return 0;
        }
    }

    @Command(name = "scratch", description = "Lets the owner's login create more databases in the servers of this one, as"
            + " 'prisma migrate dev' and the tests of Django and Rails do. They count for its size, and are in no backup.")
    static final class Scratch extends OneDatabase {

        @Destroys
        @Option(names = "--off", description = "Forbid that again, and drop the scratch databases.")
        private boolean off;

        @Override
        public Integer call() {
            print(new DatabaseClient(this).repeat(OptionApi.SCRATCH, new OptionApi.Scratch(name(), !off)), json(),
                    database -> off ? name() + " allows no scratch databases, and drops those that it has."
                            : "The owner of " + name() + " can create scratch databases.");
            return 0;
        }
    }

    @Command(name = "log", description = "Prints the end of a server's log, without the cloud's own statements.")
    static final class Log extends OneDatabase {

        @Option(names = "--node", paramLabel = "NODE", description = "The node of the copy (default: the primary's).")
        private String node;

        @Option(names = {"-n", "--entries"}, paramLabel = "N", description = "How many, up to 2000 (default: 100).")
        private Integer entries;

        @Override
        public Integer call() {
            print(new DatabaseClient(this).ask(OptionApi.LOG, new OptionApi.Tail(name(), node, entries)), json(),
                    log -> log.entries().isEmpty() ? "The log on " + log.node() + " is empty."
                            : Console.plain(String.join("\n", log.entries()).replace("\n\t", "\n    ")));
            return 0;
        }
    }
}
