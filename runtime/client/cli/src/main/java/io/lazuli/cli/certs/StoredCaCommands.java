package io.lazuli.cli.certs;

import io.lazuli.api.fleet.AuthorityApi;
import io.lazuli.api.fleet.AuthorityApi.AuthorityKeys;
import io.lazuli.api.fleet.AuthorityApi.AuthorityState;
import io.lazuli.api.fleet.AuthorityApi.HandOver;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.admin.AdminException;
import io.lazuli.cli.command.Destroys;
import io.lazuli.cli.command.ServiceCall;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Table;
import io.lazuli.kernel.files.DurableFiles;
import io.lazuli.net.certificate.CaDirectory;
import io.lazuli.net.certificate.Pem;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;

/** The commands below {@code lazuli certs} for a CA that the cloud keeps. */
final class StoredCaCommands {

    private StoredCaCommands() {}

    /** The same client, unless it would send keys over the network in clear. */
    static AdminClient overHttps(AdminClient admin) {
        for (String endpoint : admin.endpoints()) {
            if (!endpoint.matches("https://.*|http://(localhost|127[.\\d]+|\\[::1])(:\\d+)?/?")) {
                throw new CliException("the cloud's keys travel only over HTTPS, not to " + endpoint
                        + "; use --endpoint https://…");
            }
        }
        return admin;
    }

    @Command(name = "hand-over", description = {
            "Gives a cloud the key of its CA, so that it invites machines and renews certificates.",
            "From then on each node has that key."})
    static final class HandOverCa extends CaCommand {

        @Override
        void run(CaDirectory ca) throws IOException {
            if (ca.nextIssuer().isPresent()) {
                throw new CliException("this CA is being replaced; finish that with 'lazuli certs renew' first");
            }
            AuthorityKeys keys = new AuthorityKeys(Pem.of(List.of(ca.rootOf(ca.issuer()))), ca.issuer().identity().pem(), "", "");
            try {
                print(overHttps(adminOfCloud()).call(AuthorityApi.HAND_OVER, new HandOver(keys)), """
                        The cloud keeps its CA now. 'lazuli node invite' admits a machine.
                        'lazuli certs status' shows whether each node can replace its own files.""");
            } catch (AdminException e) {
                throw ServiceCall.explained(e, "invitations");
            }
        }
    }

    @Command(name = "export", description = "Copies the CA that a cloud keeps into a directory, for 'lazuli certs add'.")
    static final class ExportCa extends CaCommand {

        @Override
        boolean needsCa() {
            return false;
        }

        @Override
        void run(CaDirectory ca) throws IOException {
            if (ca.exists()) {
                throw new CliException("there is a CA in " + ca.root() + " already; name another directory with --dir");
            }
            AuthorityKeys keys = overHttps(adminOfCloud()).call(AuthorityApi.EXPORT);
            DurableFiles.createPrivateDirectory(ca.root());
            DurableFiles.replace(ca.authoritiesFile(), keys.root() + keys.browserRoot());
            DurableFiles.replaceSecret(ca.root().resolve(CaDirectory.ISSUER), keys.issuer());
            print(Map.of("directory", ca.root().toString(), "ca", ca.authoritiesFile().toString()),
                    "Copied the CA to " + ca.root() + ". Whoever can read it can make nodes.");
        }
    }

    @Destroys
    @Command(name = "rotate", description = "Replaces the CA that a cloud keeps, its master key and its admin token.")
    static final class RotateCa extends RotatingCommand {

        @Override
        protected void run() {
            rotate(List.of(), "");
        }
    }

    @Command(name = "status", description = "Shows whether the cloud keeps its CA, its nodes, and how far a rotation is.")
    static final class CaStatus extends ServiceCall {

        CaStatus() {
            super("CA in the store");
        }

        @Override
        protected void run() {
            print(adminOfCloud().ask(AuthorityApi.STATE), json, CaStatus::text);
        }

        private static String text(AuthorityState state) {
            if (!state.kept()) {
                return "The cloud does not keep its CA. 'lazuli certs hand-over' gives it that.";
            }
            Table table = new Table("NODE", "STATE", "PROBLEM");
            state.nodes().forEach(node -> table.row(node.node(), node.awaited() ? "awaited" : "enrolled", node.problem()));
            return (state.rotation().isEmpty() ? "The cloud keeps its CA" : "The CA is being replaced: " + state.rotation())
                    + ".\n" + table;
        }
    }
}
