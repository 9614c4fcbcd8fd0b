package io.lazuli.cli.team;

import io.lazuli.api.access.AccessApi;
import io.lazuli.cli.terminal.Console;
import io.lazuli.cli.terminal.Table;
import java.util.Optional;
import picocli.CommandLine.Command;

@Command(name = "whoami", description = "Shows who the cloud takes you for, and what you may do.")
final class WhoamiCommand extends TeamCall {

    @Override
    protected void run() {
        print(adminOfCloud().ask(AccessApi.WHOAMI), json, this::text);
    }

    private String text(AccessApi.Identity identity) {
        String who = identity.principal() + (identity.profile() == null ? "" : profile(identity.profile()))
                + (identity.by().equals("loopback") ? ", as everybody on the node's machine" : "")
                + (identity.expiresAtMillis() == null ? "" : ", until " + time(identity.expiresAtMillis()));
        String project = options().project().or(() -> Optional.ofNullable(identity.project()).filter(name -> !name.isEmpty()))
                .map(name -> "Commands work in the project " + name + ".")
                .orElse("No project is chosen: lists show all that you may see, and new things go to default.");
        boolean inherits = identity.grants().stream().anyMatch(WhoamiCommand::isOfGroup);
        Table grants = new Table("ROLE", "SCOPE", inherits ? "THROUGH" : "");
        identity.grants().forEach(grant -> grants.row(grant.role(), grant.scope(), isOfGroup(grant) ? grant.principal() : ""));
        return "You are " + who + ".\n" + (identity.grants().isEmpty()
                ? "You have no grant. An owner gives one with 'lazuli grant " + identity.principal() + " ROLE'."
                : project + "\n\n" + grants);
    }

    private static boolean isOfGroup(AccessApi.Grant grant) {
        return grant.principal().startsWith("group/");
    }

    private static String profile(AccessApi.Profile profile) {
        return Console.plain((profile.displayName().isEmpty() ? "" : " (" + profile.displayName() + ")")
                + (profile.groups().isEmpty() ? "" : ", in the groups " + String.join(", ", profile.groups())));
    }
}
