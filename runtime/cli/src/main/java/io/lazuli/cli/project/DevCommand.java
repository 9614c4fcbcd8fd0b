package io.lazuli.cli.project;

import io.lazuli.cli.command.CloudCommand;
import io.lazuli.cli.command.Destroys;
import io.lazuli.cli.instance.InstanceLogPrinter;
import io.lazuli.cli.instance.LogFollower;
import io.lazuli.cli.local.LocalNode;
import io.lazuli.cli.terminal.CliException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Destroys
@Command(name = "dev", description = {
    "Builds a Maven project, deploys it and shows its logs, and again after each change.",
    "Starts the cloud of this machine if it does not run. Ctrl-C leaves cloud and deployment running."})
public final class DevCommand extends CloudCommand {
    /** A version that hangs keeps the next one waiting for so long. */
    private static final int HEALTH_TIMEOUT_SECONDS = 60;

    @Parameters(paramLabel = "DIR", arity = "0..1", defaultValue = ".", description = "The project (default: this directory).")
    private Path project;

    @Option(names = "--name", paramLabel = "NAME",
            description = "Name of the deployment (default: that in service.conf, or the directory's).")
    private String name;

    @Option(names = "--test", description = "Run the tests in each build, and deploy only if they pass.")
    private boolean test;

    private final Set<String> followed = new HashSet<>();

    @Override
    public Integer call() throws InterruptedException {
        project = project.toAbsolutePath().normalize();
        if (!Files.isRegularFile(project.resolve("pom.xml"))) {
            throw new CliException("there is no pom.xml in " + project + "; 'lazuli new NAME' writes a project");
        }
        MavenBuild maven = new MavenBuild(project, Path.of(System.getProperty("java.home")), test);
        Runtime.getRuntime().addShutdownHook(new Thread(maven::cancel, "end-maven"));
        Sources sources = Sources.of(project);
        boolean clean = true;
        while (true) {
            console().print("Building " + project + ".");
            maven.start(clean);
            if (needsStart() && options().execute("up") != 0) {
                return 1;
            }
            try {
                Path jar = maven.awaitPackage();
                clean = false;
                console().print("Built " + jar.getFileName() + ".");
                deploy(jar);
            } catch (CliException e) {
                console().note("lazuli: " + e.getMessage());
            }
            console().print("Waiting for changes. Ctrl-C leaves the cloud running.");
            Sources changed = sources.awaitChange();
            clean |= changed.needsCleanAfter(sources);
            sources = changed;
        }
    }

    private boolean needsStart() {
        return options().endpoints().isEmpty()
                && directory().nodes().stream().map(LocalNode::process).allMatch(Optional::isEmpty);
    }

    private void deploy(Path jar) {
        String deployment = name != null ? name : ProjectName.ofDeployment(project, jar);
        if (followed.add(deployment)) {
            new LogFollower(new InstanceLogPrinter(admin(), console(), deployment), console()).start();
        }
        options().execute("deploy", jar.toString(), "--name=" + deployment, "--min-ready=0", "--fail-fast",
                "--health-timeout=" + HEALTH_TIMEOUT_SECONDS);
    }
}
