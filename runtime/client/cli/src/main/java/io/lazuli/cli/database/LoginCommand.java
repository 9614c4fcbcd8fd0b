package io.lazuli.cli.database;

import io.lazuli.api.ApiJson;
import io.lazuli.api.Name;
import io.lazuli.api.database.DatabaseApi.Database;
import io.lazuli.api.database.LoginApi;
import io.lazuli.cli.command.Destroys;
import io.lazuli.cli.terminal.CliException;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code lazuli database login}. */
@Command(name = "login", description = "Adds and removes logins that do not own a database. 'show' lists them.",
        mixinStandardHelpOptions = true, synopsisSubcommandLabel = "COMMAND",
        subcommands = {LoginCommand.Add.class, LoginCommand.Remove.class})
final class LoginCommand {

    private abstract static class OneLogin extends OneDatabase {

        @Parameters(index = "1", paramLabel = "LOGIN", description = "The name of the login.")
        private String login;

        final String login() {
            return DatabaseClient.checked(Name.LOGIN, login);
        }
    }

    @Command(name = "add", description = "Adds a login, and prints its password and URLs. Row-level security binds it.")
    static final class Add extends OneLogin {

        @Option(names = "--access", paramLabel = "ACCESS", required = true, description = "read: all tables. write: also"
                + " INSERT, UPDATE and DELETE. granted: only what the owner grants.")
        private String access;

        @Override
        public Integer call() {
            LoginApi.Access wanted = Stream.of(LoginApi.Access.values()).filter(each -> each.name().equalsIgnoreCase(access))
                    .findAny()
                    .orElseThrow(() -> new CliException("--access must be read, write or granted, not '" + access + "'"));
            DatabaseClient client = new DatabaseClient(this);
            Database database = client.repeat(LoginApi.ADD, new LoginApi.Add(name(), login(), wanted)).value();
            database.logins().stream().filter(added -> added.name().equals(login()) && !json()).forEach(added -> console().print(
                    "Added the login " + login() + ". Grants and policies name it \"" + added.role() + "\"."));
            print(client.login(name(), login()), json(), DatabaseText::of);
            return 0;
        }
    }

    @Destroys
    @Command(name = "remove", description = "Removes a login that no deployment names. Its sessions end, the owner gets its"
            + " objects, and its grants go, with the policies that name only it.")
    static final class Remove extends OneLogin {

        @Override
        public Integer call() {
            new DatabaseClient(this).ask(LoginApi.REMOVE, new LoginApi.OfLogin(name(), login()));
            if (json()) {
                printJson(ApiJson.object().put("removed", login()));
            } else {
                console().print("Removed the login " + login() + " of " + name() + ".");
            }
            return 0;
        }
    }
}
