package io.lazuli.cli.team;

import io.lazuli.api.Resource;
import io.lazuli.api.access.AccessApi;
import io.lazuli.cli.admin.Reply;
import io.lazuli.cli.command.Destroys;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Console;
import io.lazuli.cli.terminal.Table;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@Command(name = "grant", synopsisSubcommandLabel = "[COMMAND]", description = {
    "Gives a token, user, group, client or deployment a role in a scope. Without arguments it lists the grants.",
    "The roles runner, reader, operator and owner replace each other on one scope. All others add up."},
        subcommands = {GrantCommand.ListGrants.class, GrantCommand.Remove.class})
final class GrantCommand extends TeamCall {

    private static final String OF_TOKEN = "token/";
    private static final String PRINCIPAL_HELP =
            "user/NAME, group/NAME, client/NAME, deployment/NAME, token/NAME, or only the name of a token.";
    private static final String OTHER_ROLES = "All but tokens can also be: blob-data-reader, blob-data-contributor, "
            + "blob-data-owner, blob-delegator, queue-data-reader, queue-data-message-sender, queue-data-message-processor, "
            + "queue-data-contributor, queue-delegator, table-data-reader, table-data-contributor, workflow-data-reader, "
            + "workflow-worker, workflow-data-contributor, data-granter or directory-reader.";

    @Spec
    private CommandSpec command;

    @Parameters(index = "0", arity = "0..1", paramLabel = "PRINCIPAL", description = PRINCIPAL_HELP)
    private String principal;

    @Parameters(index = "1", arity = "0..1", paramLabel = "ROLE", description = {Role.HELP + ".", OTHER_ROLES})
    private String role;

    @Mixin
    private ScopeOption scope;

    @Override
    protected void run() {
        if (principal == null) {
            list(this, null, scope.text());
            return;
        }
        if (role == null) {
            throw new ParameterException(command.commandLine(), "the role is missing: runner, reader, operator or owner");
        }
        if (principal(principal).startsWith(OF_TOKEN)
                && Stream.of(Role.values()).map(Role::name).noneMatch(role::equalsIgnoreCase)) {
            throw new ParameterException(command.commandLine(), "a token is runner, reader, operator or owner, not '" + role
                    + "'; others are named with their kind, such as user/alice");
        }
        Reply<AccessApi.Granted> granted = admin().ask(AccessApi.ADD_GRANT,
                new AccessApi.AddGrant(new AccessApi.NewGrant(principal(principal), role, scope.text())));
        print(granted, json,
                answer -> Console.plain(answer.grant().principal()) + " is now " + roleInScope(answer.grant()) + ".");
        warn(granted.value().warnings());
    }

    static String principal(String text) {
        if (text.isBlank()) {
            throw new CliException("the principal is empty; 'lazuli token list' shows the tokens");
        }
        return text.contains("/") ? text : OF_TOKEN + text;
    }

    static String roleInScope(AccessApi.Grant grant) {
        return grant.role() + " of " + (grant.scope().equals(Resource.CLOUD.toString()) ? "the cloud" : grant.scope());
    }

    private static void list(TeamCall call, String principal, String scope) {
        call.print(call.admin().ask(AccessApi.GRANTS, new AccessApi.ListGrants(principal, scope)), call.json, answer -> {
            Table table = new Table("PRINCIPAL", "ROLE", "SCOPE", "GRANTED BY", "SINCE");
            answer.grants().forEach(grant ->
                    table.row(grant.principal(), grant.role(), grant.scope(), grant.grantedBy(), time(grant.grantedAtMillis())));
            return answer.grants().isEmpty() ? "No grants. 'lazuli grant PRINCIPAL ROLE' gives one." : table.toString();
        });
    }

    @Command(name = "list", description = "Lists the grants in the scopes that you own.")
    static final class ListGrants extends TeamCall {

        @Parameters(arity = "0..1", paramLabel = "PRINCIPAL", description = "Only those of this principal.")
        private String principal;

        @Mixin
        private ScopeOption scope;

        @Override
        protected void run() {
            list(this, principal == null ? null : principal(principal), scope.text());
        }
    }

    @Destroys
    @Command(name = "rm", description = "Takes away a role, or all roles, that a principal has in a scope.")
    static final class Remove extends TeamCall {

        @Parameters(index = "0", paramLabel = "PRINCIPAL", description = PRINCIPAL_HELP)
        private String principal;

        @Parameters(index = "1", arity = "0..1", paramLabel = "ROLE", description = "Only this role.")
        private String role;

        @Mixin
        private ScopeOption scope;

        @Override
        protected void run() {
            if (role != null && role.isBlank()) {
                throw new CliException("the role is empty; leave it out to take away all roles in the scope");
            }
            print(admin().ask(AccessApi.REMOVE_GRANT, new AccessApi.RemoveGrant(principal(principal), scope.text(), role)), json,
                    grant -> Console.plain(grant.principal()) + " is no longer " + roleInScope(grant)
                            + (role == null && !grant.principal().startsWith(OF_TOKEN) ? ", and has no other role there." : "."));
        }
    }
}
