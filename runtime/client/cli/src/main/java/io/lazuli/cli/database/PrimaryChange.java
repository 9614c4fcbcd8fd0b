package io.lazuli.cli.database;

import io.lazuli.api.database.DatabaseApi;
import io.lazuli.api.database.DatabaseApi.Database;
import io.lazuli.cli.admin.Reply;
import io.lazuli.cli.command.Destroys;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.NumberOptions;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The commands that give a database another primary, and wait until it serves. */
abstract class PrimaryChange extends OneDatabase {

    @Option(names = "--timeout", paramLabel = "SECONDS", defaultValue = "120", converter = NumberOptions.Seconds.class,
            description = "How long to wait (default: ${DEFAULT-VALUE}).")
    private int timeoutSeconds;

    final Reply<Database> await(DatabaseClient client, long epoch) {
        return client.awaitServing(name(), epoch, timeoutSeconds);
    }

    final Integer report(Reply<Database> serving) {
        print(serving, json(), database -> "The primary of " + name() + " is on " + database.primary() + ".");
        return 0;
    }

    @Command(name = "switchover", description = "Makes a standby the primary. No commit is lost, but all sessions end.")
    static final class Switchover extends PrimaryChange {

        @Option(names = "--to", paramLabel = "NODE", description = "The node of the next primary (default: the best standby's).")
        private String to;

        @Override
        public Integer call() {
            DatabaseClient client = new DatabaseClient(this);
            Reply<Database> before = client.show(name());
            if (before.value().serves() && before.value().primary().equals(to)) {
                return report(before);
            }
            Database begun = client.ask(DatabaseApi.SWITCH_OVER, new DatabaseApi.SwitchOver(name(), to)).value();
            Reply<Database> after = await(client, begun.epoch() + 1);
            String primary = after.value().primary();
            if (to == null ? primary.equals(begun.primary()) : !primary.equals(to)) {
                throw new CliException(name() + " serves again, but its primary is on " + primary
                        + ": the chosen standby was behind or did not answer");
            }
            return report(after);
        }
    }

    @Destroys
    @Command(name = "promote", description = {
        "Lets a database that waits for lost copies go on with the best one that is left.",
        "Commits that only the lost copies have are gone for good, also if their nodes come back."})
    static final class Promote extends PrimaryChange {

        @Option(names = "--accept-loss", required = true, description = "Accept that acknowledged commits may be lost.")
        private boolean acceptLoss;

        @Override
        public Integer call() {
            DatabaseClient client = new DatabaseClient(this);
            Database begun = client.ask(DatabaseApi.PROMOTE, new DatabaseApi.Promote(name(), acceptLoss)).value();
            return report(await(client, begun.epoch()));
        }
    }
}
