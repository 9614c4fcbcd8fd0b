package io.lazuli.cli.team;

import io.lazuli.api.Endpoint;
import io.lazuli.api.network.NetworkApi;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.admin.Reply;
import io.lazuli.cli.command.Destroys;
import io.lazuli.cli.command.ServiceCall;
import io.lazuli.cli.context.Contexts;
import io.lazuli.cli.terminal.CliException;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/** Without a subcommand it does what {@code show} does. */
@Command(name = "network", description = "Shows and changes who may reach what.",
        subcommands = {
            NetworkCommand.Show.class, NetworkCommand.Egress.class, NetworkCommand.Open.class, NetworkCommand.Close.class,
            NetworkCommand.PublicPorts.class, NetworkCommand.Share.class})
final class NetworkCommand extends NetworkReport {

    private static final String DESTINATION =
            "An IP address or a network, perhaps with ports: 192.0.2.7, 10.0.0.0/8:443, [2001:db8::/32]:80-89.";

    @Command(name = "show", description = "Shows the rules of the cloud and of projects, and the names and ports of their roles.")
    static final class Show extends NetworkReport {}

    /** Changes one list, and prints it. */
    abstract static class Change extends ServiceCall {

        @ParentCommand
        private NetworkCommand parent;

        Change() {
            super(SUBJECT);
        }

        final <Q extends Record> void send(AdminClient admin, Endpoint<Q, NetworkApi.Changed> endpoint, Q request, String title) {
            parent.requireNoProject();
            Reply<NetworkApi.Changed> changed = admin.patient().ask(endpoint, request);
            print(changed, json || parent.json, answer -> title + ": " + NetworkText.listed(answer.entries()));
            warn(changed.value().warnings());
        }

        /** Whoever names a project would not expect a change for all of them. */
        final AdminClient adminOfAllProjects() {
            if (options().givenProject().isPresent()) {
                throw new CliException("this holds for all projects, so it takes no --project");
            }
            return adminOfCloud();
        }
    }

    @Destroys
    @Command(name = "egress", description = {
        "Sets what the code of a project may reach outside the cloud. The list replaces the former one.",
        "What is closed stays closed. Connections to other destinations are cut."})
    static final class Egress extends Change {

        @Parameters(index = "0", paramLabel = "PROJECT", description = "The project.")
        private String project;

        @Parameters(index = "1..*", arity = "1..*", paramLabel = "DEST", description = DESTINATION + " Or all, or none.")
        private List<String> entries;

        @Override
        protected void run() {
            send(adminOfCloud(), NetworkApi.EGRESS, new NetworkApi.SetEgress(
                    Contexts.checkedProject(project), new NetworkApi.Entries(entries)), "Egress of " + project);
        }
    }

    @Command(name = "open", description = {
        "Lets a project reach destinations that are closed, or beyond its egress.",
        "On the loopback of the nodes, name one IPv4 address with one port."})
    static final class Open extends Change {

        @Parameters(index = "0", paramLabel = "PROJECT", description = "The project.")
        private String project;

        @Parameters(index = "1..*", arity = "1..*", paramLabel = "DEST", description = DESTINATION)
        private List<String> entries;

        @Destroys
        @Option(names = "--remove", description = "Take these off the list.")
        private boolean remove;

        @Override
        protected void run() {
            send(adminOfCloud(), NetworkApi.OPEN, new NetworkApi.Open(
                    Contexts.checkedProject(project), remove, new NetworkApi.Entries(entries)), "Opened to " + project);
        }
    }

    @Destroys
    @Command(name = "close", description = {
        "Closes destinations to all projects that have their own network.",
        "The nodes and the metadata services of providers are closed without this."})
    static final class Close extends Change {

        @Parameters(arity = "1..*", paramLabel = "DEST", description = DESTINATION)
        private List<String> entries;

        @Option(names = "--remove", description = "Take these off the list.")
        private boolean remove;

        @Override
        protected void run() {
            send(adminOfAllProjects(), NetworkApi.CLOSE, new NetworkApi.Close(remove, new NetworkApi.Entries(entries)),
                    "Closed beside the nodes and the metadata services");
        }
    }

    @Command(name = "public-ports", description = {
        "Sets the ports that deployments may publish. The list replaces the former one.",
        "With --project they are granted to that project alone. Without it they are open to all projects."})
    static final class PublicPorts extends Change {

        @Parameters(arity = "1..*", paramLabel = "RANGE", description = "A port, or a range such as 2200-2299. Or none.")
        private List<String> entries;

        @Override
        protected void run() {
            NetworkApi.Entries ranges = new NetworkApi.Entries(entries);
            options().givenProject().map(Contexts::checkedProject).ifPresentOrElse(
                    project -> send(adminOfCloud(), NetworkApi.GRANT_PORTS, new NetworkApi.GrantPorts(project, ranges),
                            "Public ports of " + project),
                    () -> send(adminOfCloud(), NetworkApi.PUBLIC_PORTS, new NetworkApi.SetPublicPorts(ranges), "Public ports"));
        }
    }

    @Command(name = "share", description = {
        "Opens a private port to another project. Both projects need their own network.",
        "You must own the project of the deployment. It ends when the deployment is removed or moved."})
    static final class Share extends Change {

        @Parameters(index = "0", paramLabel = "NAME/ROLE", description = "The deployment and its role.")
        private String role;

        @Parameters(index = "1", paramLabel = "PORT", description = "A declared port by number or name; 80 for a web role.")
        private String port;

        @Option(names = "--with", required = true, paramLabel = "PROJECT", description = "The other project.")
        private String with;

        @Destroys
        @Option(names = "--remove", description = "Close it to that project again. Its connections are cut.")
        private boolean remove;

        @Override
        protected void run() {
            if (!role.matches("[\\w-]+/[\\w-]+") || !port.matches("[\\w-]+")) {
                throw new CliException("write NAME/ROLE PORT, such as shop/cache 6379, not '" + role + " " + port + "'");
            }
            String[] names = role.split("/", 2);
            send(admin(), NetworkApi.SHARE, new NetworkApi.Share(names[0], names[1], port, Contexts.checkedProject(with), remove),
                    "Other projects that reach port " + port + " of " + role);
        }
    }
}
