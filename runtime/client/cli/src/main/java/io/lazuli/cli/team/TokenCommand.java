package io.lazuli.cli.team;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lazuli.api.ApiJson;
import io.lazuli.api.access.AccessApi;
import io.lazuli.cli.admin.Reply;
import io.lazuli.cli.command.CloudCommand;
import io.lazuli.cli.command.Destroys;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.DurationText;
import io.lazuli.cli.terminal.Table;
import io.lazuli.cli.terminal.TimeText;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "token", description = "Makes, lists and revokes tokens for the management API and the console.",
        subcommands = {TokenCommand.Create.class, TokenCommand.ListTokens.class, TokenCommand.Revoke.class})
final class TokenCommand extends CloudCommand {

    @Override
    public Integer call() {
        return options().execute("token", "list");
    }

    /** Takes the form of a principal too. Some texts would change the path of the request; the node checks the rest. */
    private static String checked(String given) {
        String name = given.replaceFirst("^token/", "");
        if (name.startsWith(AccessApi.TOKEN_PREFIX)) {
            throw new CliException("give the name of the token, not the token itself; 'lazuli token list' shows the names");
        }
        if (name.isEmpty() || name.startsWith(".")) {
            throw new CliException("the name of a token begins with a letter or a digit, unlike '" + name + "'");
        }
        return name;
    }

    private static String roles(AccessApi.Token token) {
        return token.grants().stream().map(GrantCommand::roleInScope).collect(Collectors.joining(", "));
    }

    @Command(name = "create", description = "Makes a token and prints it, this once. Nothing else goes to standard output.")
    static final class Create extends TeamCall {

        @Parameters(paramLabel = "NAME", description = "Who or what uses it, such as ci or ada.")
        private String name;

        @Option(names = "--role", paramLabel = "ROLE", description = "Its first grant: " + Role.HELP + ".")
        private Role role;

        @Mixin
        private ScopeOption scope;

        @Option(names = "--expires", paramLabel = "WHEN",
                description = "Its end: a length of time such as 12h or 30d, or a date such as 2030-01-31 (default: 90d).")
        private String expires;

        @Override
        protected void run() {
            AccessApi.NewToken wanted = new AccessApi.NewToken(role == null ? null : role.name(), scope.text(), seconds());
            Reply<AccessApi.Created> created =
                    admin().ask(AccessApi.CREATE_TOKEN, new AccessApi.CreateToken(checked(name), wanted));
            print(created, json, AccessApi.Created::secret);
            AccessApi.Token token = created.value().token();
            if (!json) {
                console().note("This is the token " + token.name() + ", valid until " + time(token.expiresAtMillis())
                        + ". Keep it now: it is not shown again.");
                console().note(token.grants().isEmpty()
                        ? "It may do nothing yet. Give it a role with 'lazuli grant " + token.name() + " ROLE --scope "
                                + token.scope() + "'."
                        : "It is " + roles(token)
                                + ". Its user stores it with 'lazuli context add NAME --endpoint URL --token -'.");
            }
            warn(created.value().warnings());
        }

        /** Null for the cloud's default. */
        private Long seconds() {
            if (expires == null) {
                return null;
            }
            Duration length = DurationText.parse(expires).isEmpty() && expires.matches("(.*\\D)?\\d{4}\\b.*")
                    ? Duration.between(Instant.now(), TimeText.latestOf("--expires", expires, ZoneId.systemDefault()))
                    : DurationText.of("--expires", expires);
            if (length.toSeconds() < 1 || length.toSeconds() > AccessApi.MAX_TOKEN_SECONDS) {
                throw new CliException("--expires must be in the future, by at most "
                        + DurationText.format(AccessApi.MAX_TOKEN_SECONDS));
            }
            return length.toSeconds();
        }
    }

    @Command(name = "list",
            description = "Lists the tokens that were made in the scopes that you own, with their ends and roles.")
    static final class ListTokens extends TeamCall {

        @Option(names = "--made-by", paramLabel = "PRINCIPAL", description = "Only those that it has made, such as user/alice.")
        private String maker;

        @Override
        protected void run() {
            Reply<AccessApi.Tokens> all = admin().ask(AccessApi.TOKENS);
            print(maker == null ? all : madeBy(all), json, answer -> {
                Table table = new Table("TOKEN", "STATE", "ENDS", "MADE BY", "MADE IN", "ROLES");
                answer.tokens().forEach(token -> table.row(token.name(), token.state(), time(token.expiresAtMillis()),
                        token.createdBy(), token.scope(), token.grants().isEmpty() ? "-" : roles(token)));
                return answer.tokens().isEmpty() ? "No tokens. 'lazuli token create NAME --role ROLE' makes one."
                        : table.toString();
            });
        }

        private Reply<AccessApi.Tokens> madeBy(Reply<AccessApi.Tokens> all) {
            ObjectNode made = ApiJson.object();
            made.putArray("tokens").addAll(all.elements(AccessApi.Tokens::tokens, "tokens").stream()
                    .filter(token -> token.value().createdBy().equalsIgnoreCase(maker)).map(Reply::json).toList());
            return Reply.read(made, AccessApi.Tokens.class);
        }
    }

    @Destroys
    @Command(name = "revoke", description = "Ends a token for good, with its grants and its sessions of the console.")
    static final class Revoke extends TeamCall {

        @Parameters(paramLabel = "NAME", description = "The token.")
        private String name;

        @Override
        protected void run() {
            Reply<AccessApi.Revoked> revoked = admin().ask(AccessApi.REVOKE_TOKEN, new AccessApi.OfToken(checked(name)));
            print(revoked, json, answer -> "Revoked " + answer.name() + ". All nodes refuse it within 5 s.");
            List<String> made = revoked.value().madeByIt();
            if (!made.isEmpty()) {
                warn(List.of("the tokens that it has made stay valid: " + String.join(", ", made)
                        + "; revoke them too if it was in wrong hands"));
            }
        }
    }
}
