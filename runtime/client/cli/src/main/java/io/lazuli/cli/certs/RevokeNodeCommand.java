package io.lazuli.cli.certs;

import io.lazuli.api.fleet.AuthorityApi;
import io.lazuli.api.fleet.AuthorityApi.AuthorityState;
import io.lazuli.api.fleet.AuthorityApi.EnrolledNode;
import io.lazuli.api.fleet.AuthorityApi.OfEnrolledNode;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.command.Destroys;
import io.lazuli.cli.terminal.CliException;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code lazuli node revoke}. */
@Destroys
@Command(name = "revoke",
        description = "Locks stolen nodes out for good, and replaces the CA, the master key and the admin token.")
public final class RevokeNodeCommand extends RotatingCommand {

    private static final String AFTER_THEFT = """

            The thief still has the keys of all accounts, all secrets, the passwords of databases and the passphrase of backups.
            Roll them now: the manual's page "The cloud's CA" has the list.
            'lazuli node replace NAME' has the cloud copy a revoked node's data anew.""";

    @Parameters(paramLabel = "NODE", arity = "1..*", description = "As 'lazuli certs status' lists it.")
    private List<String> nodes;

    @Option(names = "--keep-keys", description = "Only revoke its certificates, because its disks are wiped or destroyed.")
    private boolean keepKeys;

    @Override
    protected void run() {
        if (!keepKeys) {
            rotate(nodes, AFTER_THEFT);
            return;
        }
        AdminClient admin = adminOfCloud();
        AuthorityState state = admin.call(AuthorityApi.STATE);
        if (state.kept() && !state.nodes().stream().map(EnrolledNode::node).toList().containsAll(nodes)) {
            throw new CliException("nothing was done: the CA does not know all of " + nodes + "; see 'lazuli certs status'");
        }
        nodes.forEach(node -> admin.call(AuthorityApi.FORGET, new OfEnrolledNode(node)));
        print(admin.ask(AuthorityApi.STATE), json, after -> "Revoked the certificates of " + String.join(", ", nodes) + ".");
    }
}
