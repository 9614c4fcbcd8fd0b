package io.lazuli.cli.project;

import io.lazuli.cli.command.CloudCommand;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "new", description = "Writes a Maven project with a role and its test.")
public final class NewCommand extends CloudCommand {
    @Parameters(paramLabel = "NAME", description = "A new or empty directory. Its name is that of the project.")
    private Path project;

    @Option(names = "--kind", paramLabel = "KIND", defaultValue = "queue",
            description = "One of ${COMPLETION-CANDIDATES} (default: ${DEFAULT-VALUE}).")
    private ProjectKind kind;

    @Override
    public Integer call() {
        Path distribution = Path.of(System.getProperty("lazuli.home", "."));
        String trial = new ProjectWriter(distribution, Path.of(System.getProperty("java.home"))).write(project, kind);
        String path = project.toString();
        console().print("Wrote a project with a role of kind " + kind + ". Run it:\n");
        console().print("  cd " + (path.matches("[\\w./-]+") ? path : "'" + path.replace("'", "'\\''") + "'"));
        console().print("  lazuli dev\n\nThen, in another terminal:\n\n" + trial.indent(2).stripTrailing());
        return 0;
    }
}
