package io.lazuli.cli.project;

import io.lazuli.api.monitor.StatusApi;
import io.lazuli.cli.admin.AdminException;
import io.lazuli.cli.command.CloudCommand;
import io.lazuli.cli.local.InstalledNode;
import io.lazuli.cli.local.LocalNode;
import io.lazuli.cli.local.NodeConf;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.kernel.config.ShellQuoting;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "new", description = "Writes a Maven project with a role and its test.")
public final class NewCommand extends CloudCommand {
    private static final String GATEWAY = "gateway";
    private static final Duration MAX_WAIT = Duration.ofSeconds(3);

    @Parameters(paramLabel = "NAME", description = "A new or empty directory. Its name is that of the project.")
    private Path project;

    @Option(names = "--kind", paramLabel = "KIND", defaultValue = "queue",
            description = "One of ${COMPLETION-CANDIDATES} (default: ${DEFAULT-VALUE}).")
    private ProjectKind kind;

    @Override
    public Integer call() {
        Path distribution = Path.of(System.getProperty("lazuli.home", "."));
        String trial = new ProjectWriter(distribution, Path.of(System.getProperty("java.home")))
                .write(project, kind, gateway());
        console().print("Wrote a project with a role of kind " + kind + ". Run it:\n");
        console().print("  cd " + ShellQuoting.quoteIfNeeded(project.toString()));
        console().print("  lazuli dev\n\nThen, in another terminal:\n\n" + trial.indent(2).stripTrailing());
        console().print("\nsrc/main/resources/META-INF/lazuli/service.conf has its roles, queues and settings.");
        return 0;
    }

    /** That of the cloud which {@code lazuli dev} would use. A project is written without one, too. */
    private URI gateway() {
        try {
            Optional<URI> found = options().endpoints().isEmpty() && options().installed().filter(InstalledNode::isOwn).isEmpty()
                    ? directory().nodes().stream().map(LocalNode::conf).findFirst().map(NewCommand::gatewayOf)
                    : adminOfCloud().impatient(MAX_WAIT).call(StatusApi.STATUS).nodes().stream()
                            .flatMap(node -> Stream.ofNullable(node.endpoints().get(GATEWAY))).findFirst().map(URI::create);
            return found.orElse(ProjectWriter.DEFAULT_GATEWAY);
        } catch (AdminException | CliException e) {
            console().note("lazuli: warning: the cloud may have another port than the default: " + e.getMessage());
            return ProjectWriter.DEFAULT_GATEWAY;
        }
    }

    private static URI gatewayOf(NodeConf node) {
        int port = node.sharedGatewayPort() != 0 ? node.sharedGatewayPort() : node.ports().get(GATEWAY);
        return URI.create(node.scheme(GATEWAY) + "://localhost:" + port);
    }
}
