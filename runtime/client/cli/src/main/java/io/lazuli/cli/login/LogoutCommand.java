package io.lazuli.cli.login;

import io.lazuli.api.identity.IssuerApi;
import io.lazuli.cli.admin.AdminException;
import io.lazuli.cli.admin.IssuerClient;
import io.lazuli.cli.command.CloudCommand;
import io.lazuli.cli.context.LoginFile;
import io.lazuli.cli.terminal.CliException;
import java.util.Map;
import picocli.CommandLine.Command;

/** {@code lazuli logout}. It forgets the tokens also if the cloud is gone. */
@Command(name = "logout", description = "Ends the sign-in of 'lazuli login' at the issuer, and forgets its tokens.")
public final class LogoutCommand extends CloudCommand {

    @Override
    public Integer call() {
        LoginFile file = loginFile();
        if (!file.exists()) {
            console().print("You are not signed in to this cloud.");
            return 0;
        }
        file.file().locked(() -> {
            revoke(file);
            return file.file().delete();
        });
        console().print("Signed out.");
        return 0;
    }

    /** A client has no session. Its secret is for its owner to replace. */
    private void revoke(LoginFile file) {
        try {
            file.read().filter(login -> login.client().equals(IssuerApi.COMMAND_LINE_CLIENT))
                    .ifPresent(login -> IssuerClient.of(adminWithoutLogin())
                            .post("revoke", Map.of("client_id", login.client(), "token", login.secret())));
        } catch (CliException | AdminException e) {
            console().note("lazuli: warning: the issuer was not told, so a copy of the tokens would still work: "
                    + e.getMessage());
        }
    }
}
