package io.lazuli.cli.toolchain;

import io.lazuli.api.build.MirrorApi;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.admin.Reply;
import io.lazuli.cli.command.Destroys;
import io.lazuli.cli.command.ServiceCall;
import io.lazuli.cli.secret.SecretInput;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Table;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** The owner's package mirrors. */
@Command(name = "mirror", description = "Sets the servers from which builds get their libraries.",
        subcommands = {MirrorCommand.SetMirror.class, MirrorCommand.Show.class, MirrorCommand.Remove.class})
public final class MirrorCommand {

    private static final String KINDS = "npm, pypi, maven, nuget, go, gems, composer or cargo";

    /** Each command prints the list as it is afterwards. */
    abstract static class ListCall extends ServiceCall {

        ListCall() {
            super("mirrors");
        }

        final void show(Reply<MirrorApi.Mirrors> reply) {
            Table table = new Table("KIND", "URL", "CREDENTIALS");
            reply.value().mirrors().forEach(mirror -> table.row(mirror.kind(), mirror.url(), mirror.credentials()));
            print(reply, json, list -> list.mirrors().isEmpty() ? "No mirror is set." : table.toString());
        }
    }

    @Command(name = "set", description = {
        "Gives a mirror to the builds of all projects, whatever their network rules.",
        "Their code can read its password, so use an account that only downloads."})
    static final class SetMirror extends ListCall {
        @Parameters(index = "0", paramLabel = "KIND", description = KINDS + ".")
        private String kind;
        @Parameters(index = "1", paramLabel = "URL",
                description = "It may have USER:PASSWORD@. With -, it comes from standard input, which other users cannot see.")
        private String url;
        /** The message for an unknown argument would quote it. */
        @Parameters(index = "2..*", hidden = true)
        private List<String> mistaken = List.of();

        @Override
        protected void run() {
            // A URL in the place of the kind would get into the audit log.
            if (!mistaken.isEmpty() || !kind.matches("[a-z]+")) {
                throw new CliException("write " + KINDS + ", and then one URL");
            }
            MirrorApi.Address address = new MirrorApi.Address(url.equals("-") ? SecretInput.line("URL") : url);
            show(adminOfCloud().patient().ask(MirrorApi.SET, new MirrorApi.SetMirror(kind, address)));
        }
    }

    @Command(name = "list", description = "Shows the mirrors, without their credentials.")
    static final class Show extends ListCall {
        @Override
        protected void run() {
            show(adminOfCloud().ask(MirrorApi.LIST));
        }
    }

    @Destroys
    @Command(name = "remove", description = "Removes a mirror. Builds then use their tools' own default.")
    static final class Remove extends ListCall {
        @Parameters(paramLabel = "KIND", description = KINDS + ".")
        private String kind;

        @Override
        protected void run() {
            AdminClient admin = adminOfCloud().patient();
            if (admin.call(MirrorApi.LIST).mirrors().stream().noneMatch(mirror -> mirror.kind().equals(kind))) {
                throw new CliException("no mirror of that kind is set; see 'lazuli mirror list'");
            }
            show(admin.ask(MirrorApi.REMOVE, new MirrorApi.Remove(kind)));
        }
    }
}
