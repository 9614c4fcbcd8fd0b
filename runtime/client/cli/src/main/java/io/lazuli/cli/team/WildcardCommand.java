package io.lazuli.cli.team;

import io.lazuli.api.project.ProjectApi;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.admin.Reply;
import io.lazuli.cli.command.CloudCommand;
import io.lazuli.cli.command.ServiceCall;
import io.lazuli.cli.context.Contexts;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Table;
import java.net.IDN;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Its commands name their project as an argument, so that of the context does not narrow them. */
@Command(name = "wildcard", description = "Manages which project may have routes such as *.example.org.",
        subcommands = {WildcardCommand.Grant.class, WildcardCommand.ListGrants.class, WildcardCommand.Revoke.class})
final class WildcardCommand extends CloudCommand {

    public record Granted(String wildcard, String project) {}

    public record Listed(List<Granted> wildcards) {}

    @Override
    public Integer call() {
        return options().execute("wildcard", "list");
    }

    private static List<Granted> grants(AdminClient admin) {
        return admin.call(ProjectApi.LIST).projects().stream().filter(project -> project.wildcards() != null)
                .flatMap(project -> project.wildcards().stream().map(wildcard -> new Granted(wildcard, project.name()))).toList();
    }

    /** A command on one wildcard. */
    abstract static class OnWildcard extends ServiceCall {
        @Parameters(index = "0", paramLabel = "WILDCARD", description = "Such as '*.example.org'; example.org means the same.")
        private String text;

        OnWildcard() {
            super("wildcard routes");
        }

        /** As the cloud stores it. */
        final String wildcard() {
            try {
                String domain = IDN.toASCII(text.replaceAll("^\\*\\.|\\.$", ""), IDN.USE_STD3_ASCII_RULES);
                // The JDK and browsers map these letters differently.
                if (domain.indexOf('.') < 1 || text.contains("ß") || text.contains("ς")) {
                    throw invalid();
                }
                return "*." + domain.toLowerCase(Locale.ROOT);
            } catch (IllegalArgumentException e) {
                throw invalid();
            }
        }

        private CliException invalid() {
            return new CliException("'" + text + "' is no wildcard: write one such as '*.example.org' in ASCII, with two parts or"
                    + " more behind its star, and without a scheme, a port and a path");
        }

        final ProjectApi.OfWildcard of(String project) {
            return new ProjectApi.OfWildcard(Contexts.checkedProject(project), wildcard().substring("*.".length()));
        }
    }

    @Command(name = "grant", description = {
        "Lets a project have routes on a wildcard. You must own the cloud.",
        "Other projects can then add no route below its domain."})
    static final class Grant extends OnWildcard {
        @Parameters(index = "1", paramLabel = "PROJECT", description = "The project that gets it, such as default.")
        private String to;

        @Override
        protected void run() {
            Reply<ProjectApi.Changed> changed = adminOfCloud().patient().ask(ProjectApi.GRANT_WILDCARD, of(to));
            print(changed, json, answer -> "Granted " + wildcard() + " to the project " + to + ".\n"
                    + "  Use it:   lazuli deploy PACKAGE --project " + to + " --route '" + wildcard() + "'");
            warn(changed.value().warnings());
        }
    }

    @Command(name = "list", description = "Lists the wildcards of the projects that you may read.")
    static final class ListGrants extends TeamCall {
        @Override
        protected void run() {
            List<Granted> grants = grants(adminOfCloud());
            if (json) {
                printJson(new Listed(grants));
                return;
            }
            Table table = new Table("WILDCARD", "PROJECT");
            grants.forEach(grant -> table.row(grant.wildcard(), grant.project()));
            console().print(grants.isEmpty() ? "You see no wildcard. 'lazuli wildcard grant' gives one to a project."
                    : table.toString());
        }
    }

    @Command(name = "revoke", description = "Takes a wildcard from its project, once no deployment has a route on it.")
    static final class Revoke extends OnWildcard {
        @Override
        protected void run() {
            String wildcard = wildcard();
            AdminClient admin = adminOfCloud();
            String from = grants(admin).stream().filter(grant -> grant.wildcard().equals(wildcard)).map(Granted::project)
                    .findAny().orElseThrow(() -> new CliException(
                            "you see no project that has " + wildcard + "; 'lazuli wildcard list' shows the wildcards"));
            print(admin.patient().ask(ProjectApi.REVOKE_WILDCARD, of(from)), json,
                    answer -> "Revoked " + wildcard + " from the project " + from + ".");
        }
    }
}
