package io.lazuli.cli.invite;

import io.lazuli.api.fleet.AuthorityApi;
import io.lazuli.api.fleet.AuthorityApi.NodeInvitations;
import io.lazuli.api.fleet.AuthorityApi.OfNodeInvitation;
import io.lazuli.cli.command.ServiceCall;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Table;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code lazuli node invitations}. */
@Command(name = "invitations", description = "Lists the recent tokens for joining, or revokes one.")
public final class InvitationsCommand extends ServiceCall {

    @Option(names = "--revoke", paramLabel = "ID", description = "The token admits no machine any more.")
    private String revoke;

    public InvitationsCommand() {
        super("invitations");
    }

    @Override
    protected void run() {
        // The path of a request goes into the audit log.
        if (revoke != null && !revoke.strip().matches("\\p{XDigit}{8}")) {
            throw new CliException("--revoke takes the id of a token, as 'lazuli node invitations' lists it");
        }
        print(revoke == null ? adminOfCloud().ask(AuthorityApi.INVITATIONS) : adminOfCloud()
                .ask(AuthorityApi.REVOKE_INVITATION, new OfNodeInvitation(revoke.strip().toLowerCase(Locale.ROOT))),
                json, InvitationsCommand::text);
    }

    private static String text(NodeInvitations all) {
        Table table = new Table("ID", "STATE", "EXPIRES", "DUTIES", "FAULT DOMAIN", "NODE");
        all.invitations().forEach(one -> table.row(one.id(), one.state(), time(one.expiresAtMillis()),
                String.join(",", one.duties()), one.faultDomain(), one.node()));
        return all.invitations().isEmpty() ? "No machine is invited. 'lazuli node invite' makes a token." : table.toString();
    }
}
