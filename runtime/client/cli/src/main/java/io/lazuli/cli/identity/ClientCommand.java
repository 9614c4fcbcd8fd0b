package io.lazuli.cli.identity;

import io.lazuli.api.identity.IssuerApi;
import io.lazuli.cli.command.CloudCommand;
import io.lazuli.cli.command.Destroys;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Console;
import io.lazuli.cli.terminal.DurationText;
import io.lazuli.cli.terminal.Table;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(name = "client", description = "Registers the programs that sign in, by themselves or for a user.", subcommands = {
    ClientCommand.Create.class, ClientCommand.ListClients.class, ClientCommand.Change.class, ClientCommand.Disable.class,
    ClientCommand.Enable.class, ClientCommand.RollSecret.class, ClientCommand.Remove.class})
final class ClientCommand extends CloudCommand {

    /** With this tenant Azure's SDKs ask no other host about the authority. */
    private static final String TENANT_FOR_SDKS = "adfs";
    private static final String REDIRECT_HELP = "Where a browser may return after a sign-in; may be repeated.";
    private static final String RESOURCE_HELP =
            "An audience for which it gets tokens in a user's name, such as https://storage.azure.com; may be repeated.";
    private static final String ALLOW_HELP =
            "Only members of this group, or of PROVIDER:VALUE, may sign in to it; may be repeated.";

    @Override
    public Integer call() {
        return options().execute("client", "list");
    }

    private static String table(List<IssuerApi.Client> clients) {
        Table table = new Table("CLIENT", "ID", "TYPE", "STATE", "GROUPS", "REDIRECT URIS", "RESOURCES");
        clients.forEach(client -> table.row(client.name(), client.id(), client.type(), client.state(),
                IdentityCall.orDash(client.groups()), IdentityCall.orDash(client.redirectUris()),
                IdentityCall.orDash(client.resources())));
        return table + clients.stream().filter(client -> client.allowedGroups() != null).map(client -> "\n" + Console.plain(
                client.name() + " is limited to the groups " + String.join(", ", client.allowedGroups()) + "."))
                .collect(Collectors.joining());
    }

    private abstract static class OneClient extends NamedCall {

        OneClient() {
            super("client");
        }

        /** As the variables that Azure's SDKs read. */
        static String variables(IssuerApi.ClientSecret made) {
            return Console.plain("AZURE_AUTHORITY_HOST=" + made.issuer().url().replaceFirst("^http:", "https:")
                    + "\nAZURE_TENANT_ID=" + TENANT_FOR_SDKS + "\nAZURE_CLIENT_ID=" + made.client().id()
                    + (made.secret() == null ? "" : "\nAZURE_CLIENT_SECRET=" + made.secret()));
        }

        final void explain(IssuerApi.ClientSecret made) {
            if (made.secret() != null) {
                hint("Keep the secret now: it is not shown again.");
            }
            if (made.issuer().url().startsWith("http:")) {
                hint("Azure's SDKs need HTTPS, so lazuli.tls.identity must not be off. See 'lazuli certs trust'.");
            }
            hint("Other libraries of OpenID Connect need the issuer " + made.issuer().issuer() + ".");
        }

        /** An id may stand for the name, and its letter case does not count. */
        final void shutOut(Runnable change) {
            shutOut(adminOfCloud().call(IssuerApi.CLIENTS).clients().stream()
                    .filter(client -> client.name().equalsIgnoreCase(name()) || client.id().equalsIgnoreCase(name()))
                    .map(IssuerApi.Client::name).findAny().orElse(name()), change);
        }

        final void change(IssuerApi.ClientChange change, String result) {
            show(IssuerApi.CHANGE_CLIENT, new IssuerApi.ChangeClient(name(), change), client -> result.formatted(client.name()));
        }
    }

    @Command(name = "create", description = "Makes a client, and prints the variables of Azure's SDKs for it, this once.")
    static final class Create extends OneClient {

        @Option(names = "--public", description = "It has no secret, like a program on a user's own machine.")
        private boolean isPublic;

        @Option(names = "--redirect-uri", paramLabel = "URI", description = REDIRECT_HELP)
        private List<String> redirectUris = List.of();

        @Option(names = "--resource", paramLabel = "RESOURCE", description = RESOURCE_HELP)
        private List<String> resources = List.of();

        @Option(names = "--allow-group", paramLabel = "GROUP", description = ALLOW_HELP)
        private List<String> allowedGroups;

        @Override
        protected void run() {
            requireLimitsIf(allowedGroups != null);
            IssuerApi.NewClient client =
                    new IssuerApi.NewClient(isPublic ? "public" : "confidential", redirectUris, resources, allowedGroups);
            explain(show(IssuerApi.CREATE_CLIENT, new IssuerApi.CreateClient(name(), client), OneClient::variables));
            if (!isPublic) {
                hint("It may do nothing yet. Give it a role with 'lazuli grant client/" + name() + " ROLE --scope SCOPE'.");
            }
        }
    }

    @Command(name = "list", description = "Lists the clients, without secrets.")
    static final class ListClients extends IdentityCall {

        @Override
        protected void run() {
            show(IssuerApi.CLIENTS,
                    all -> all.clients().isEmpty() ? "No clients. 'lazuli client create NAME' makes one." : table(all.clients()));
        }
    }

    @Command(name = "set", description = "Replaces a client's redirect URIs, resources or limit. The value '' leaves none.")
    static final class Change extends OneClient {

        @Option(names = "--redirect-uri", paramLabel = "URI", description = REDIRECT_HELP)
        private List<String> redirectUris;

        @Option(names = "--resource", paramLabel = "RESOURCE", description = RESOURCE_HELP)
        private List<String> resources;

        @Option(names = "--allow-group", paramLabel = "GROUP", description = ALLOW_HELP)
        private List<String> allowedGroups;

        @Override
        protected void run() {
            if (redirectUris == null && resources == null && allowedGroups == null) {
                throw new CliException("give --redirect-uri, --resource or --allow-group");
            }
            requireLimitsIf(allowedGroups != null);
            IssuerApi.ClientChange change =
                    new IssuerApi.ClientChange(filled(redirectUris), filled(resources), null, filled(allowedGroups));
            show(IssuerApi.CHANGE_CLIENT, new IssuerApi.ChangeClient(name(), change), client -> table(List.of(client)));
        }
    }

    @Destroys
    @Command(name = "disable", description = "Shuts a client out within a minute. Its secret and grants stay.")
    static final class Disable extends OneClient {

        @Override
        protected void run() {
            shutOut(() -> change(new IssuerApi.ClientChange(null, null, true), "Disabled %s. It is out within a minute."));
        }
    }

    @Command(name = "enable", description = "Lets a disabled client sign in again.")
    static final class Enable extends OneClient {

        @Override
        protected void run() {
            change(new IssuerApi.ClientChange(null, null, false), "Enabled %s.");
        }
    }

    @Destroys
    @Command(name = "roll-secret", description = "Gives a client a new secret, and prints it, this once.")
    static final class RollSecret extends OneClient {

        @Option(names = "--keep", paramLabel = "TIME",
                description = "For so long the old secret works too, such as 1d. Without it, it ends now with its tokens.")
        private String keep = "0";

        @Override
        protected void run() {
            long seconds = DurationText.of("--keep", keep).toSeconds();
            explain(show(IssuerApi.ROLL_SECRET, new IssuerApi.RollSecret(name(), new IssuerApi.SecretRoll(seconds)),
                    OneClient::variables));
            hint(seconds == 0 ? "The old secret and its tokens end within a minute."
                    : "The old secret works for " + DurationText.format(seconds) + " more.");
        }
    }

    @Destroys
    @Command(name = "rm", description = "Deletes a client with its grants.")
    static final class Remove extends OneClient {

        @Override
        protected void run() {
            shutOut(() -> show(IssuerApi.REMOVE_CLIENT, ofName(), done -> Console.plain("Removed the client " + name() + ".")));
        }
    }
}
