package io.lazuli.cli.team;

import io.lazuli.api.Resource;
import io.lazuli.api.access.AccessApi;
import io.lazuli.cli.admin.Reply;
import io.lazuli.cli.command.Destroys;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Table;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@Command(name = "grant", synopsisSubcommandLabel = "[COMMAND]", description = {
    "Gives a token a role in a scope, in place of the role that it had there.", "Without arguments it lists the grants."},
        subcommands = {GrantCommand.ListGrants.class, GrantCommand.Remove.class})
final class GrantCommand extends TeamCall {

    private static final String PRINCIPAL_HELP = "token/NAME, or only the name of the token.";

    @Spec
    private CommandSpec command;

    @Parameters(index = "0", arity = "0..1", paramLabel = "PRINCIPAL", description = PRINCIPAL_HELP)
    private String principal;

    @Parameters(index = "1", arity = "0..1", paramLabel = "ROLE", description = Role.HELP + ".")
    private Role role;

    @Mixin
    private ScopeOption scope;

    @Override
    void run() {
        if (principal == null) {
            list(this, null, scope.text());
            return;
        }
        if (role == null) {
            throw new ParameterException(command.commandLine(), "the role is missing: reader, operator or owner");
        }
        Reply<AccessApi.Granted> granted = admin().ask(AccessApi.ADD_GRANT,
                new AccessApi.AddGrant(new AccessApi.NewGrant(principal(principal), role.name(), scope.text())));
        print(granted, json, answer -> answer.grant().principal() + " is now " + roleInScope(answer.grant()) + ".");
        warn(granted.value().warnings());
    }

    static String principal(String text) {
        if (text.isBlank()) {
            throw new CliException("the principal is empty; 'lazuli token list' shows the tokens");
        }
        return text.contains("/") ? text : "token/" + text;
    }

    static String roleInScope(AccessApi.Grant grant) {
        return grant.role() + " of " + (grant.scope().equals(Resource.CLOUD.toString()) ? "the cloud" : grant.scope());
    }

    private static void list(TeamCall call, String principal, String scope) {
        call.print(call.admin().ask(AccessApi.GRANTS, new AccessApi.ListGrants(principal, scope)), call.json, answer -> {
            Table table = new Table("PRINCIPAL", "ROLE", "SCOPE", "GRANTED BY", "SINCE");
            answer.grants().forEach(grant ->
                    table.row(grant.principal(), grant.role(), grant.scope(), grant.grantedBy(), time(grant.grantedAtMillis())));
            return answer.grants().isEmpty() ? "No grants. 'lazuli grant TOKEN ROLE' gives one." : table.toString();
        });
    }

    @Command(name = "list", description = "Lists the grants in the scopes that you own.")
    static final class ListGrants extends TeamCall {

        @Parameters(arity = "0..1", paramLabel = "PRINCIPAL", description = "Only those of this token.")
        private String principal;

        @Mixin
        private ScopeOption scope;

        @Override
        void run() {
            list(this, principal == null ? null : principal(principal), scope.text());
        }
    }

    @Destroys
    @Command(name = "rm", description = "Takes away the role that a token has in a scope. The token stays valid.")
    static final class Remove extends TeamCall {

        @Parameters(paramLabel = "PRINCIPAL", description = PRINCIPAL_HELP)
        private String principal;

        @Mixin
        private ScopeOption scope;

        @Override
        void run() {
            print(admin().ask(AccessApi.REMOVE_GRANT, new AccessApi.RemoveGrant(principal(principal), scope.text())), json,
                    grant -> grant.principal() + " is no longer " + roleInScope(grant) + ".");
        }
    }
}
