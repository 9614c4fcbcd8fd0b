package io.lazuli.cli.team;

import io.lazuli.api.Resource;
import io.lazuli.api.access.AccessApi;
import io.lazuli.api.project.ProjectApi;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.admin.Reply;
import io.lazuli.cli.command.CloudCommand;
import io.lazuli.cli.command.Destroys;
import io.lazuli.cli.context.Contexts;
import io.lazuli.cli.terminal.CliException;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Its commands name their project as an argument, so that of the context does not narrow them. */
@Command(name = "project", description = "Manages projects, which own the deployments, accounts and secrets of a team.",
        subcommands = {
            ProjectCommand.Create.class, ProjectCommand.ListProjects.class, ProjectCommand.Show.class,
            ProjectCommand.Change.class, InvitationCommands.Invite.class, InvitationCommands.People.class,
            InvitationCommands.Uninvite.class,
            ProjectCommand.Move.class, ProjectCommand.Remove.class})
final class ProjectCommand extends CloudCommand {

    @Override
    public Integer call() {
        return options().execute("project", "list");
    }

    @Command(name = "create", description = {
        "Makes a project and its storage account. Its code runs in a sandbox.",
        "It gets its own network where the cloud can provide one."})
    static final class Create extends TeamCall {

        @Parameters(paramLabel = "NAME", description = "The project: a-z, 0-9 and hyphens.")
        private String name;

        @Option(names = "--account", paramLabel = "ACCOUNT",
                description = "The name of its new storage account (default: the project's name without hyphens).")
        private String account;

        @Option(names = "--no-sandbox",
                description = "Run its code as the node's user. Whoever operates the project can then take over the cloud.")
        private boolean noSandbox;

        @Option(names = "--no-network", description = "Let its code share the network of the nodes, in place of its own.")
        private boolean noNetwork;

        @Mixin
        private QuotaOptions quotas;

        @Override
        protected void run() {
            Reply<ProjectApi.Changed> made = adminOfCloud().patient().ask(ProjectApi.CREATE, new ProjectApi.Create(
                    Contexts.checkedProject(name), account, !noSandbox, quotas.maxInstances(), quotas.maxMemoryMib(),
                    noNetwork ? Boolean.FALSE : null, quotas.maxVolumesMib(), quotas.maxDatabases(), quotas.maxDatabasesMib(),
                    quotas.maxImagesMib(), quotas.maxSnapshotsMib()));
            quotas.requireApplied(made.value().project());
            print(made, json, answer -> "Created the project " + name + ", with the account " + answer.project().account()
                    + (answer.project().sandbox() ? " and a sandbox" : " and without a sandbox") + "."
                    + (answer.project().network() ? " It has its own network.\n" : "\n")
                    + "  Deploy into it:    lazuli deploy PACKAGE --project " + name + "\n"
                    + "  Let its team in:   lazuli token create NAME --role operator --project " + name);
            warn(made.value().warnings());
        }
    }

    @Command(name = "list", description = "Lists the projects in which you see something.")
    static final class ListProjects extends TeamCall {

        @Override
        protected void run() {
            print(adminOfCloud().ask(ProjectApi.LIST), json, ProjectText::table);
        }
    }

    @Command(name = "show", description = "Shows what a project owns, its sandbox, its network and its quotas.")
    static final class Show extends TeamCall {

        @Parameters(paramLabel = "NAME", arity = "0..1", description = "The project (default: the one that commands work in).")
        private String name;

        @Override
        protected void run() {
            AdminClient admin = adminOfCloud();
            String project = Optional.ofNullable(name).map(Contexts::checkedProject).or(options()::project)
                    .or(() -> Optional.ofNullable(admin.call(AccessApi.WHOAMI).project())).orElse(Resource.DEFAULT_PROJECT);
            print(admin.ask(ProjectApi.SHOW, new ProjectApi.OfProject(project)), json, ProjectText::of);
        }
    }

    @Command(name = "set",
            description = "Changes the sandbox, the network and the quotas of a project. What is left out stays as it is.")
    static final class Change extends TeamCall {

        @Spec
        private CommandSpec command;

        @Parameters(paramLabel = "NAME", description = "The project.")
        private String name;

        @Destroys
        @Option(names = "--sandbox", description = "Run its code in a sandbox. This restarts all its instances.")
        private boolean sandbox;

        @Destroys
        @Option(names = "--no-sandbox", description = "Run its code as the node's user. This restarts all its instances.")
        private boolean noSandbox;

        @Destroys
        @Option(names = "--network", description = "Give it its own network, and a sandbox. This restarts all its instances.")
        private boolean network;

        @Destroys
        @Option(names = "--no-network", description = "Let it share the network of the nodes. This restarts all its instances.")
        private boolean noNetwork;

        @Mixin
        private QuotaOptions quotas;

        @Override
        protected void run() {
            if (sandbox && noSandbox) {
                throw new ParameterException(command.commandLine(), "give either --sandbox or --no-sandbox");
            }
            if (network && (noNetwork || noSandbox)) {
                throw new ParameterException(command.commandLine(), noNetwork ? "give either --network or --no-network"
                        : "a network needs the sandbox: give either --network or --no-sandbox");
            }
            ProjectApi.Change change = new ProjectApi.Change(Contexts.checkedProject(name),
                    sandbox || noSandbox ? Boolean.valueOf(sandbox) : null, quotas.maxInstances(), quotas.maxMemoryMib(),
                    network || noNetwork ? Boolean.valueOf(network) : null, quotas.maxVolumesMib(), quotas.maxDatabases(),
                    quotas.maxDatabasesMib(), quotas.maxImagesMib(), quotas.maxSnapshotsMib());
            if (change.equals(new ProjectApi.Change(name, null, null, null, null, null, null, null, null, null))) {
                throw new ParameterException(command.commandLine(), "nothing to change: give "
                        + "--sandbox, --no-sandbox, --network, --no-network, --max-instances, --max-memory, --max-volumes, "
                        + "--max-databases, --max-database-size, --max-images or --max-snapshots");
            }
            Reply<ProjectApi.Changed> changed = adminOfCloud().patient().ask(ProjectApi.CHANGE, change);
            quotas.requireApplied(changed.value().project());
            // A node of an earlier version ignores the parameter.
            if (network && !changed.value().project().network()) {
                throw new CliException("the node that has answered knows no networks of projects; upgrade all nodes first");
            }
            print(changed, json, answer -> ProjectText.of(answer.project()));
            warn(changed.value().warnings());
        }
    }

    @Destroys
    @Command(name = "move", description = {
        "Takes a deployment or an account to another project. You must own both projects.",
        "A deployment restarts with the account of its new project. Grants on what moves end."})
    static final class Move extends TeamCall {

        @Parameters(index = "0", paramLabel = "WHAT",
                description = "deployment/NAME or account/NAME. NAME is enough if only one of them has it.")
        private String what;

        @Parameters(index = "1", paramLabel = "PROJECT", description = "The project that gets it.")
        private String to;

        @Override
        protected void run() {
            Contexts.checkedProject(to);
            AdminClient admin = adminOfCloud();
            Resource resource = what.contains("/") ? parsed() : found(admin);
            Reply<ProjectApi.Moved> moved = resource.kind() == Resource.Kind.DEPLOYMENT
                    ? admin.ask(ProjectApi.MOVE_DEPLOYMENT, new ProjectApi.MoveDeployment(resource.name(), to))
                    : admin.ask(ProjectApi.MOVE_ACCOUNT, new ProjectApi.MoveAccount(resource.name(), to));
            print(moved, json, answer -> answer.from().equals(answer.to()) ? resource + " is in " + to + " already."
                    : "Moved " + resource + " from " + answer.from() + " to " + answer.to() + ".");
            warn(moved.value().warnings());
        }

        private Resource parsed() {
            if (!what.matches("(?s)(deployment|account)/.*")) {
                throw new CliException("only deployment/NAME and account/NAME can be moved, not '" + what + "'");
            }
            return CliException.checking(() -> Resource.parse(what));
        }

        private Resource found(AdminClient admin) {
            List<ProjectApi.Project> projects = admin.call(ProjectApi.LIST).projects();
            boolean deployment = projects.stream().anyMatch(project -> project.deployments().contains(what));
            boolean account = projects.stream().anyMatch(project -> project.accounts().contains(what));
            if (deployment == account) {
                throw new CliException(deployment
                        ? "a deployment and an account have this name; write deployment/" + what + " or account/" + what
                        : "there is no deployment or account '" + what + "'; write 'lazuli project move WHAT PROJECT'");
            }
            return deployment ? Resource.deployment(what) : Resource.account(what);
        }
    }

    @Destroys
    @Command(name = "rm", description = {
        "Removes a project with its own account, its secrets and its grants.",
        "First move its deployments and other accounts away, or delete them with 'rm --purge' and 'account delete'."})
    static final class Remove extends TeamCall {

        @Parameters(paramLabel = "NAME", description = "The project.")
        private String name;

        @Option(names = "--delete-data", description = "Also if its own account has containers, tables, queues or hubs.")
        private boolean deleteData;

        @Override
        protected void run() {
            print(adminOfCloud().ask(ProjectApi.REMOVE, new ProjectApi.Remove(Contexts.checkedProject(name), deleteData)), json,
                    nothing -> "Removed the project " + name + ", with its account, secrets and grants.");
        }
    }
}
