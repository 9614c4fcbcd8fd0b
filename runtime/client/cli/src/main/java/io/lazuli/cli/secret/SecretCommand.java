package io.lazuli.cli.secret;

import io.lazuli.api.ApiException;
import io.lazuli.api.secret.SecretApi;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.admin.Lookup;
import io.lazuli.cli.admin.Patience;
import io.lazuli.cli.admin.Reply;
import io.lazuli.cli.command.CloudCommand;
import io.lazuli.cli.command.Destroys;
import io.lazuli.cli.deployment.UpdateWatch;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Console;
import io.lazuli.cli.terminal.Table;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code lazuli secret}. */
@Command(name = "secret", description = "Keeps the secrets of a project, to which settings refer.",
        mixinStandardHelpOptions = true, synopsisSubcommandLabel = "COMMAND", subcommands = {
            SecretCommand.SetSecret.class, SecretCommand.ListSecrets.class, SecretCommand.Show.class, SecretCommand.Remove.class})
public final class SecretCommand {

    private static <R> R asking(Supplier<R> request) {
        return Lookup.requireSupport("has no secrets", request);
    }

    private static String checked(String name) {
        try {
            return SecretApi.checkedName(name);
        } catch (ApiException e) {
            throw new CliException(e.getMessage() + "; its value comes from standard input or --file");
        }
    }

    @Command(name = "set", description = {
        "Stores a new version of a secret, and follows the updates of the deployments that use it.",
        "The value comes from standard input or a file. It is never an argument, which other users can read."})
    static final class SetSecret extends CloudCommand {

        @Parameters(index = "0", paramLabel = "NAME", description = "The secret.")
        private String name;

        /** The message for an unknown argument would quote it. */
        @Parameters(index = "1..*", hidden = true)
        private List<String> mistaken = List.of();

        @Option(names = "--file", paramLabel = "FILE", description = "Has the value, as text.")
        private Path file;

        @Option(names = "--keep-newline", description = "Keep the line end of a value that has only one line.")
        private boolean keepsLineEnd;

        @Option(names = "--no-wait", description = "Return when the value is stored, before the updates have ended.")
        private boolean noWait;

        @Option(names = "--json", description = "Print JSON.")
        private boolean json;

        @Override
        public Integer call() {
            if (!mistaken.isEmpty()) {
                throw new CliException("a value is never an argument; give it on standard input or with --file");
            }
            SecretApi.SetValue request = new SecretApi.SetValue(
                    checked(name), new SecretApi.Value(SecretInput.read(file, "Value of " + name, keepsLineEnd)));
            AdminClient admin = admin();
            Reply<SecretApi.Stored> reply = asking(() -> Patience.ifReachable(() -> admin.ask(SecretApi.SET, request)));
            SecretApi.Stored stored = reply.value();
            print(reply, json, any -> (stored.changed() ? "Stored " + name + " as" : name + " has this value already, as")
                    + " version " + stored.version() + ", in project " + stored.project() + ".");
            if (!stored.encrypted()) {
                console().note("lazuli: warning: the value is stored in clear, because the cloud has no master key; "
                        + "see 'lazuli key --help'");
            }
            if (stored.needBuild() != null) {
                stored.needBuild().forEach(deployment -> console().note("lazuli: warning: the builds of " + deployment + " get "
                        + name + " too, and what was built keeps the old value. It needs a new build; run this in the "
                        + "application's folder:\n  lazuli deploy . --name " + deployment));
            }
            follow(admin, stored.rolls());
            return 0;
        }

        private void follow(AdminClient admin, List<SecretApi.Roll> rolls) {
            Console told = json ? console().besideResults() : console();
            List<String> failures = new ArrayList<>();
            for (SecretApi.Roll roll : rolls) {
                String deployment = roll.deployment();
                if (roll.state().equals("held")) {
                    failures.add(deployment + " keeps an earlier value, because " + roll.reason() + "; 'lazuli set " + deployment
                            + " --secret KEY=" + name + "' tries again");
                } else if (!roll.state().equals("updating")) {
                    told.print(Console.plain(deployment + " gets it as soon as it can be updated: " + roll.reason()));
                } else {
                    told.print("Updating " + deployment + ".");
                    try {
                        if (!noWait) {
                            new UpdateWatch(admin, told, deployment, roll.version()).follow(false, Optional.empty());
                        }
                    } catch (CliException e) {
                        failures.add(e.getMessage());
                    }
                }
            }
            if (!failures.isEmpty()) {
                throw new CliException("the secret is stored, but " + String.join("; and ", failures));
            }
        }
    }

    @Command(name = "list", description = "Lists the secrets and the deployments that use them, without values.")
    static final class ListSecrets extends CloudCommand {

        @Option(names = "--json", description = "Print JSON.")
        private boolean json;

        @Override
        public Integer call() {
            print(asking(() -> admin().ask(SecretApi.LIST)), json, ListSecrets::text);
            return 0;
        }

        private static String text(SecretApi.Secrets all) {
            Table table = new Table("NAME", "VERSION", "CHANGED", "USED BY");
            for (SecretApi.Secret secret : all.secrets()) {
                Optional<SecretApi.SecretVersion> newest = secret.versions().reversed().stream().findFirst();
                int version = newest.map(SecretApi.SecretVersion::version).orElse(0);
                table.row(secret.name(), version == 0 ? "no value" : version,
                        newest.map(one -> Instant.ofEpochSecond(one.atMillis() / 1_000)).orElse(null),
                        secret.usedBy().stream()
                                .map(use -> use.deployment()
                                        + (use.version() == version ? "" : " (version " + use.version() + ")"))
                                .collect(Collectors.joining(", ")));
            }
            return all.secrets().isEmpty()
                    ? "Project " + all.project() + " has no secrets. 'lazuli secret set NAME' makes one." : table.toString();
        }
    }

    @Command(name = "show", description = "Prints the value of a secret, for an owner. The audit log records that.")
    static final class Show extends CloudCommand {

        @Parameters(paramLabel = "NAME", description = "The secret.")
        private String name;

        @Option(names = "--at", paramLabel = "VERSION", description = "An earlier version.")
        private Integer version;

        @Option(names = "--json", description = "Print JSON.")
        private boolean json;

        @Override
        public Integer call() {
            Reply<SecretApi.Revealed> reply =
                    asking(() -> admin().ask(SecretApi.REVEAL, new SecretApi.OfVersion(checked(name), version)));
            if (json || console().isTerminal()) {
                print(reply, json, revealed -> Console.plain(revealed.value()));
            } else {
                console().printRaw(reply.value().value());
            }
            return 0;
        }
    }

    @Destroys
    @Command(name = "rm", description = "Deletes all versions of a secret that no deployment uses.")
    static final class Remove extends CloudCommand {

        @Parameters(paramLabel = "NAME", description = "The secret.")
        private String name;

        @Override
        public Integer call() {
            asking(() -> admin().call(SecretApi.REMOVE, new SecretApi.OfSecret(checked(name))));
            console().print("Removed " + name + ".");
            return 0;
        }
    }
}
