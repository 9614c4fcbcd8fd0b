package io.lazuli.cli.project;

import io.lazuli.cli.command.CloudCommand;
import io.lazuli.cli.command.Destroys;
import io.lazuli.cli.deployment.BuildFlags;
import io.lazuli.cli.deployment.BuildSupport;
import io.lazuli.cli.deployment.KeyOptions;
import io.lazuli.cli.deployment.ProjectName;
import io.lazuli.cli.instance.InstanceLogPrinter;
import io.lazuli.cli.instance.LogFollower;
import io.lazuli.cli.local.InstalledNode;
import io.lazuli.cli.local.LocalNode;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.packing.BuildNeed;
import io.lazuli.packing.Packer;
import io.lazuli.packing.PackingException;
import io.lazuli.packing.SourceFolder;
import io.lazuli.packing.recipe.Recipes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Destroys
@Command(name = "dev", description = {
    "Deploys a folder and shows its logs, and again after each change. Builds it first if it has a pom.xml.",
    "Starts the cloud of this machine if it does not run. Ctrl-C leaves cloud and deployment running."})
public final class DevCommand extends CloudCommand {
    /** A version that hangs keeps the next one waiting for so long. */
    private static final int HEALTH_TIMEOUT_SECONDS = 60;
    private static final String WAITING = "Waiting for changes. Ctrl-C leaves the cloud running.";

    @Parameters(paramLabel = "DIR", arity = "0..1", defaultValue = ".", description = "The project (default: this directory).")
    private Path project;

    @Option(names = "--name", paramLabel = "NAME",
            description = "Name of the deployment (default: that in service.conf, or the directory's).")
    private String name;

    @Option(names = "--test", description = "Run the tests in each build, and deploy only if they pass.")
    private boolean test;

    @Option(names = "--set", paramLabel = "[ROLE.]KEY=VALUE", description = "Value for a setting; may be repeated.")
    private List<String> settings = List.of();

    @Option(names = "--env-file", paramLabel = "[ROLE=]FILE", description = "Settings from a .env file; may be repeated.")
    private List<String> envFiles = List.of();

    @Option(names = "--create-databases", description = "Create the databases that it names and its project lacks.")
    private boolean createDatabases;

    @Mixin
    private KeyOptions keys;

    @Mixin
    private BuildFlags buildFlags;

    private final Map<String, Thread> logFollowers = new HashMap<>();

    @Override
    public Integer call() throws InterruptedException {
        project = project.toAbsolutePath().normalize();
        if (Files.isRegularFile(project) && project.toString().matches("(?is).*\\.(ya?ml|tar)")) {
            throw new CliException("dev watches a folder, and no compose file or archive; run 'lazuli deploy " + project
                    + "' after each change, and 'lazuli logs -f NAME'");
        }
        if (!Files.isDirectory(project)) {
            throw new CliException("there is no folder " + project + "; 'lazuli new NAME' writes a project");
        }
        buildFlags.check();
        Optional<String> built = buildFlags.asksForBuild() ? Optional.of(nameOfSource()) : builtWithoutFlag();
        try {
            return Files.isRegularFile(project.resolve("pom.xml")) && built.isEmpty() ? buildOnChange() : deployOnChange(built);
        } finally {
            logFollowers.values().forEach(Thread::interrupt);
        }
    }

    /** The deployment, if it remembers a build or the folder has a build command. Only a cloud that runs is asked. */
    private Optional<String> builtWithoutFlag() {
        if (test || buildFlags.declinesBuild()) {
            return Optional.empty();
        }
        try {
            boolean configured = Recipes.configuredCommand(SourceFolder.of(project, Map.of()).outline()).isPresent();
            return Optional.of(nameOfSource()).filter(deployment ->
                    configured || (!needsStart() && new BuildSupport(this, true).remembered(deployment).build()));
        } catch (IOException | PackingException | CliException explainedByDeploy) {
            return Optional.empty();
        }
    }

    /** As {@code deploy} names a folder that it builds. */
    private String nameOfSource() {
        try {
            return name != null ? name
                    : SourceFolder.of(project, Map.of()).declaredName().orElseGet(() -> ProjectName.ofDeployment(project));
        } catch (IOException | PackingException e) {
            throw new CliException("cannot read " + project + ": " + e.getMessage());
        }
    }

    /** @param built the deployment, if the cloud surely builds it */
    private int deployOnChange(Optional<String> built) throws InterruptedException {
        if (test) {
            throw new CliException(buildFlags.asksForBuild() ? "--test is for builds on this machine; leave out --build"
                    : "--test is for Maven projects, and there is no pom.xml in " + project);
        }
        FolderWatch watch = watch(built.isPresent());
        while (true) {
            if (needsStart() && options().execute("up") != 0) {
                return 1;
            }
            try {
                deploy(project, () -> built.orElseGet(() -> ProjectName.ofDeployment(project)));
            } catch (CliException e) {
                console().note("lazuli: " + e.getMessage());
            }
            console().print(WAITING);
            watch.awaitChange();
        }
    }

    private int buildOnChange() throws InterruptedException {
        MavenBuild maven = new MavenBuild(project, Path.of(System.getProperty("java.home")), test);
        Runtime.getRuntime().addShutdownHook(new Thread(maven::cancel, "end-maven"));
        Sources sources = Sources.of(project);
        ProjectBuild build = new ProjectBuild(maven, console());
        while (true) {
            build.start(sources);
            if (needsStart() && options().execute("up") != 0) {
                return 1;
            }
            Optional<String> built = builtWithoutFlag();
            if (built.isPresent()) {
                maven.cancel();
                return deployOnChange(built);
            }
            try {
                Path jar = build.awaitPackage();
                console().print("Built " + jar.getFileName() + ".");
                boolean declared = Sources.of(project).declareRoles();
                deploy(declared ? project : jar,
                        () -> declared ? ProjectName.ofDeployment(project) : ProjectName.ofDeployment(project, jar));
            } catch (CliException e) {
                console().note("lazuli: " + e.getMessage());
            }
            build.prepareNext();
            console().print(WAITING);
            sources = sources.awaitChange();
        }
    }

    private boolean needsStart() {
        return options().endpoints().isEmpty() && options().installed().filter(InstalledNode::isOwn).isEmpty()
                && directory().nodes().stream().map(LocalNode::process).allMatch(Optional::isEmpty);
    }

    /** A folder that is no application neither starts a cloud nor is watched. */
    private FolderWatch watch(boolean surelyBuilt) {
        try {
            boolean built = surelyBuilt
                    || (!buildFlags.declinesBuild() && Recipes.needOf(SourceFolder.of(project, Map.of())) == BuildNeed.REQUIRED);
            if (!built) {
                Packer.checkRoles(project);
            }
            return new FolderWatch(project, built);
        } catch (PackingException e) {
            throw new CliException(project + ": " + e.getMessage());
        } catch (IOException e) {
            throw new CliException("cannot read " + project + ": " + e);
        }
    }

    private void deploy(Path source, Supplier<String> defaultName) {
        String deployment = name != null ? name : defaultName.get();
        logFollowers.computeIfAbsent(deployment,
                any -> new LogFollower(new InstanceLogPrinter(admin(), console(), deployment), console()).start());
        List<String> line = new ArrayList<>(List.of("deploy", source.toString(), "--name=" + deployment, "--min-ready=0",
                "--fail-fast", "--yes", "--health-timeout=" + HEALTH_TIMEOUT_SECONDS));
        settings.forEach(setting -> line.add("--set=" + setting));
        envFiles.forEach(file -> line.add("--env-file=" + file));
        line.addAll(keys.arguments());
        line.addAll(buildFlags.arguments());
        if (createDatabases) {
            line.add("--create-databases");
        }
        options().execute(line.toArray(String[]::new));
    }
}
