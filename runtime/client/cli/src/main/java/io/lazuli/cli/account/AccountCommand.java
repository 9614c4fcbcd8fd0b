package io.lazuli.cli.account;

import io.lazuli.api.PublicAddresses;
import io.lazuli.api.Resource;
import io.lazuli.api.monitor.StatusApi;
import io.lazuli.api.storage.AccountApi;
import io.lazuli.api.storage.OfAccount;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.admin.Reply;
import io.lazuli.cli.command.CloudCommand;
import io.lazuli.cli.command.Destroys;
import io.lazuli.cli.local.ConnectionString;
import io.lazuli.cli.local.Processes;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Table;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "account", synopsisSubcommandLabel = "COMMAND", mixinStandardHelpOptions = true,
        description = "Manages storage accounts: their keys, settings, quotas and lifecycle rules.",
        subcommands = {
            AccountCommand.Create.class, AccountCommand.ListAccounts.class, AccountCommand.Keys.class,
            AccountCommand.RollKey.class, AccountCommand.Delete.class, AccountCommand.Set.class, AccountCommand.Lifecycle.class,
            AccountCommand.ShowConnectionString.class, QuotaCommand.class
        })
public final class AccountCommand {

    private static List<Reply<AccountApi.Account>> all(AdminClient admin) {
        return admin.pages(AccountApi.LIST, marker -> new AccountApi.ListAccounts(null, marker), AccountApi.Accounts::nextMarker)
                .stream().flatMap(page -> page.elements(AccountApi.Accounts::accounts, "accounts").stream()).toList();
    }

    /** What every command about one account has. */
    abstract static class OneAccount extends CloudCommand {

        @Parameters(paramLabel = "ACCOUNT", description = "The account's name: 3 to 24 characters, a-z and 0-9.")
        private String account;

        final String account() {
            return account;
        }

        final OfAccount ofAccount() {
            return new OfAccount(account);
        }

        /** Says if they are off. */
        final Reply<AccountApi.Keys> keys(AdminClient admin) {
            Reply<AccountApi.Keys> keys = admin.ask(AccountApi.KEYS, ofAccount());
            if (Boolean.TRUE.equals(keys.value().off())) {
                console().note("the keys of " + account + " are off, so storage refuses them; 'lazuli account keys " + account
                        + " --on' changes that");
            }
            return keys;
        }

        /** Says which nodes could not be reached. */
        final void noteUnconfirmed(AccountApi.Changed change) {
            List<String> nodes = change.unconfirmedNodes();
            if (!nodes.isEmpty()) {
                console().note(String.join(", ", nodes) + (nodes.size() == 1 ? " does not answer and" : " do not answer and")
                        + " may use the former accounts and keys for up to a minute");
            }
        }
    }

    @Command(name = "create", description = "Creates an account with two new keys.")
    static final class Create extends OneAccount {

        @Option(names = "--json", description = "Print JSON.")
        private boolean json;

        @Override
        public Integer call() {
            Reply<AccountApi.Changed> created = admin().ask(AccountApi.CREATE, ofAccount());
            noteUnconfirmed(created.value());
            print(created, json, changed -> "Created " + account() + ".");
            return 0;
        }
    }

    @Command(name = "list", description = "Lists accounts.")
    static final class ListAccounts extends CloudCommand {

        @Option(names = "--json", description = "Print JSON.")
        private boolean json;

        @Override
        public Integer call() {
            List<Reply<AccountApi.Account>> accounts = all(admin());
            if (json) {
                printJson(Map.of("accounts", accounts));
                return 0;
            }
            // Older nodes name no project.
            boolean projects = Reply.values(accounts).stream()
                    .anyMatch(account -> !account.project().isEmpty() && !account.project().equals(Resource.DEFAULT_PROJECT));
            boolean keysOff = Reply.values(accounts).stream().anyMatch(account -> Boolean.TRUE.equals(account.keysOff()));
            Table table = new Table(shown(projects, keysOff, "ACCOUNT", "STATE", "CREATED", "PROJECT", "KEYS"));
            for (AccountApi.Account account : Reply.values(accounts)) {
                long created = account.createdAtMillis();
                String when = created == 0 ? "-" : Instant.ofEpochMilli(created).truncatedTo(ChronoUnit.SECONDS).toString();
                table.row((Object[]) shown(projects, keysOff, account.name(), account.state(), when, account.project(),
                        Boolean.TRUE.equals(account.keysOff()) ? "off" : "on"));
            }
            console().print(table.toString());
            return 0;
        }

        /** The last two cells are the project and the keys. */
        private static String[] shown(boolean project, boolean keys, String... cells) {
            return IntStream.range(0, cells.length)
                    .filter(at -> (project || at != cells.length - 2) && (keys || at != cells.length - 1))
                    .mapToObj(at -> cells[at]).toArray(String[]::new);
        }
    }

    @Command(name = "set", description = "Shows an account's blob settings, or changes them.")
    static final class Set extends OneAccount {

        enum Switch { on, off }

        @Option(names = "--versioning", paramLabel = "on|off",
                description = "Whether to keep earlier versions of blobs that are changed or deleted.")
        private Switch versioning;

        @Option(names = "--container-retention", paramLabel = "DAYS",
                description = "How long a deleted container can be restored; 0 for not at all.")
        private Integer containerRetentionDays;

        @Option(names = "--json", description = "Print JSON.")
        private boolean json;

        @Override
        public Integer call() {
            Reply<AccountApi.BlobSettings> reply = versioning == null && containerRetentionDays == null
                    ? admin().ask(AccountApi.BLOB_SETTINGS, ofAccount())
                    : admin().ask(AccountApi.SET_BLOB_SETTINGS, new AccountApi.SetBlobSettings(
                            account(), versioning == null ? null : versioning == Switch.on, containerRetentionDays));
            print(reply, json, settings -> new Table("SETTING", "VALUE").row("versioning", settings.versioning() ? "on" : "off")
                    .row("container-retention", settings.containerRetentionDays() + " days").toString());
            return 0;
        }
    }

    @Command(name = "lifecycle", description = {
        "Shows, replaces or deletes the rules that change the tier of an account's old blobs or delete them.",
        "The rules are JSON in the form of Azure's management policies. The cloud applies them in the background."})
    static final class Lifecycle extends OneAccount {

        @ArgGroup
        private Change change;

        private static final class Change {

            @Destroys
            @Option(names = "--set", paramLabel = "FILE", description = "Replace all rules with those in this JSON file.")
            private Path file;

            @Destroys
            @Option(names = "--clear", description = "Delete all rules.")
            private boolean clear;
        }

        @Override
        public Integer call() {
            if (change == null) {
                printJson(admin().ask(AccountApi.LIFECYCLE, ofAccount()));
            } else if (change.clear) {
                admin().call(AccountApi.CLEAR_LIFECYCLE, ofAccount());
                console().print(account() + " has no lifecycle rules now.");
            } else {
                int rules = admin().upload(AccountApi.SET_LIFECYCLE, new AccountApi.SetLifecycle(account(), null), change.file)
                        .path("rules").size();
                console().print(account() + " has " + rules + (rules == 1 ? " lifecycle rule now." : " lifecycle rules now."));
            }
            return 0;
        }
    }

    @Command(name = "keys", description = "Shows an account's keys, or switches them off or on.")
    static final class Keys extends OneAccount {

        @ArgGroup
        private Switch change;

        private static final class Switch {
            @Destroys
            @Option(names = "--off", description = "Accept only identities, and nothing that a key has signed.")
            private boolean off;

            @Option(names = "--on", description = "Accept the keys and their signatures again.")
            private boolean on;
        }

        @Option(names = "--json", description = "Print JSON.")
        private boolean json;

        @Override
        public Integer call() {
            if (change != null) {
                Reply<AccountApi.Changed> changed =
                        admin().ask(change.off ? AccountApi.KEYS_OFF : AccountApi.KEYS_ON, ofAccount());
                noteUnconfirmed(changed.value());
                print(changed, json, done -> "The keys of " + account() + " are " + (change.on ? "on." : "off."));
                return 0;
            }
            print(keys(admin()), json, keys -> {
                Table table = new Table("KEY", "VALUE").row("1", keys.key1());
                return (keys.key2() == null ? table : table.row("2", keys.key2())).toString();
            });
            return 0;
        }
    }

    @Destroys
    @Command(name = "roll-key", description = "Replaces one of an account's keys; the old key stops working.")
    static final class RollKey extends OneAccount {

        @Parameters(paramLabel = "1|2", description = "The key to replace.")
        private int number;

        @Override
        public Integer call() {
            noteUnconfirmed(admin().call(AccountApi.ROLL_KEY, new AccountApi.RollKey(account(), number)));
            console().print("Rolled key " + number + " of " + account() + ".");
            return 0;
        }
    }

    @Destroys
    @Command(name = "delete", description = "Deletes an account with all its queues, tables and blobs.")
    static final class Delete extends OneAccount {

        /** A large account takes long; it goes on without this. */
        private static final long DELETE_TIMEOUT_MILLIS = 120_000;

        @Option(names = "--no-wait",
                description = "Return before all data are deleted. The keys stop working at once in any case.")
        private boolean noWait;

        @Override
        public Integer call() {
            AdminClient admin = admin();
            noteUnconfirmed(admin.call(AccountApi.DELETE, ofAccount()));
            long deadline = System.nanoTime() + DELETE_TIMEOUT_MILLIS * 1_000_000;
            while (!noWait) {
                Optional<String> state = state(admin);
                if (state.isEmpty()) {
                    break;
                }
                if (state.get().equals("active")) {
                    throw new CliException(account()
                            + " was not deleted and is active again, because some of its blobs became immutable; "
                            + "delete it when they no longer are");
                }
                if (System.nanoTime() - deadline > 0) {
                    throw new CliException("the data of " + account()
                            + " are still being deleted; 'lazuli account list' shows when they are gone");
                }
                console().progress("deleting the data of " + account());
                Processes.pause();
            }
            console().print("Deleted " + account() + ".");
            return 0;
        }

        /** Empty if there is no such account. */
        private Optional<String> state(AdminClient admin) {
            return Reply.values(all(admin.inProject(Optional.empty()))).stream()
                    .filter(listed -> listed.name().equals(account())).findFirst()
                    .map(AccountApi.Account::state);
        }
    }

    @Command(name = "connection-string",
            description = "Prints the connection string with which Azure Storage SDKs use an account.")
    static final class ShowConnectionString extends OneAccount {

        @Option(names = "--node", paramLabel = "ID",
                description = "The node to connect to (default: the public address, or the first that is up).")
        private String node;

        @Option(names = "--key", paramLabel = "1|2", defaultValue = "1",
                description = "The key to use (default: ${DEFAULT-VALUE}).")
        private int number;

        @Override
        public Integer call() {
            AdminClient admin = admin();
            AccountApi.Keys keys = keys(admin).value();
            String key = number == 1 ? keys.key1() : number == 2 ? keys.key2() : null;
            if (key == null || key.isEmpty()) {
                throw new CliException(account() + " has no key " + number + "; 'lazuli account keys " + account()
                        + "' shows its keys");
            }
            StatusApi.Status status = admin.call(StatusApi.STATUS);
            Map<String, String> endpoints = endpoints(status);
            console().print(ConnectionString.of(account(), key, endpoints.get("queue"), endpoint(endpoints, "table"),
                    endpoint(endpoints, "blob"), node == null ? status.publicAddresses() : PublicAddresses.NONE));
            return 0;
        }

        private static Optional<String> endpoint(Map<String, String> endpoints, String service) {
            return Optional.ofNullable(endpoints.get(service)).filter(url -> !url.isEmpty());
        }

        private Map<String, String> endpoints(StatusApi.Status status) {
            for (StatusApi.Node candidate : status.nodes()) {
                boolean wanted = node == null ? candidate.state().equals("up") : candidate.id().equals(node);
                if (wanted && candidate.endpoints().containsKey("queue")) {
                    return candidate.endpoints();
                }
            }
            throw new CliException((node == null ? "no node with the role 'edge' is up"
                    : "there is no node '" + node + "' with the role 'edge'") + "; 'lazuli status' shows the nodes");
        }
    }
}
