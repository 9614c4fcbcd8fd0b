package io.lazuli.cli.invite;

import io.lazuli.api.fleet.AuthorityApi;
import io.lazuli.api.fleet.AuthorityApi.InvitationTerms;
import io.lazuli.api.fleet.AuthorityApi.InviteNode;
import io.lazuli.cli.command.ServiceCall;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code lazuli node invite}. */
@Command(name = "invite", description = {
        "Makes a token with which one machine joins the cloud within an hour.", "The token is worth the whole cloud."})
public final class InviteCommand extends ServiceCall {

    @Option(names = "--duties", paramLabel = "DUTY", split = "[,;\\s]+", splitSynopsisLabel = ",",
            description = "Of storage, compute and edge (default: all).")
    private List<String> duties = List.of();

    @Option(names = "--fault-domain", paramLabel = "NAME", description = "Nodes with the same one fail together, as in a rack.")
    private String faultDomain = "";

    public InviteCommand() {
        super("invitations");
    }

    @Override
    protected void run() {
        print(adminOfCloud().ask(AuthorityApi.INVITE, new InviteNode(new InvitationTerms(duties, faultDomain))), json, made -> {
            console().note("Run this on the new machine before " + time(made.invitation().expiresAtMillis())
                    + ". Keep it secret; 'lazuli node invitations --revoke " + made.invitation().id() + "' ends it.");
            console().note("It admits one machine. From a tar.gz, write bin/lazuli there.");
            return "sudo lazuli join " + made.token();
        });
    }
}
