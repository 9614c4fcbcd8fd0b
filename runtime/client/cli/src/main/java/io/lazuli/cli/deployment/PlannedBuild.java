package io.lazuli.cli.deployment;

import io.lazuli.api.build.BuildApi;
import io.lazuli.api.fabric.BuildConfigChange;
import io.lazuli.cli.build.BuildClient;
import io.lazuli.cli.build.BuildText;
import io.lazuli.cli.deployment.ImageApplication.DefaultName;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Console;
import io.lazuli.kernel.files.FileDigest;
import io.lazuli.packing.Packed;
import io.lazuli.packing.PackingException;
import io.lazuli.packing.SourceFolder;
import io.lazuli.packing.Tree;
import io.lazuli.packing.compose.ComposeBuild;
import io.lazuli.packing.recipe.BuildPlan;
import io.lazuli.packing.recipe.Recipes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;

/**
 * A build that a deploy needs. Nothing has been sent yet.
 *
 * @param method what completes "builds it with ..." for people
 * @param dockerfiles none for a recipe or a command
 * @param recipe empty for Dockerfiles
 */
record PlannedBuild(SourceRequest request, DefaultName target, String method, SourceFolder.Selected source,
        List<BuildApi.Dockerfile> dockerfiles, Optional<SourceFolder.Commit> commit, Optional<SetupConf> setup,
        Optional<BuildPlan> recipe) {

    private PlannedBuild(SourceRequest request, DefaultName target, String method, SourceFolder.Selected source,
            List<BuildApi.Dockerfile> dockerfiles, Optional<SourceFolder.Commit> commit, Optional<SetupConf> setup) {
        this(request, target, method, source, dockerfiles, commit, setup, Optional.empty());
    }

    /** The order is: a named Dockerfile, a command, the folder's Dockerfile, a recipe. It refuses what no node could build. */
    static PlannedBuild ofFolder(SourceRequest request, DefaultName target, SourceFolder folder, Optional<String> command,
            Optional<String> named) throws IOException, PackingException {
        Tree outline = folder.outline();
        Optional<SetupConf> setup = folder.resource(SetupConf.PATH).map(SetupConf::parse);
        if (named.isPresent() && !folder.hasFile(named.get())) {
            throw new CliException("'" + request.label() + "' has no file " + named.get()
                    + (request.buildFlags().namesDockerfile() ? "; the path of --dockerfile begins there"
                    : ", which " + target.name() + " keeps as its --dockerfile; name another, or give --dockerfile ''"));
        }
        if (named.isPresent() || (command.isEmpty() && Recipes.configuredCommand(outline).isEmpty()
                && outline.isFile(SourceFolder.DOCKERFILE))) {
            String dockerfile = named.orElse(SourceFolder.DOCKERFILE);
            SourceFolder.Selected context = folder.selectFor(dockerfile);
            return new PlannedBuild(request, target, dockerfile, context, List.of(new BuildApi.Dockerfile(
                    DockerfileApplication.IMAGE, ".", context.dockerfile().orElseThrow(), "", Map.of())), folder.commit(), setup);
        }
        SourceFolder.Selected source = folder.select();
        BuildPlan plan = Recipes.plan(source.tree(), command);
        return new PlannedBuild(request, target, plan.recipe(), source, List.of(), folder.commit(), setup, Optional.of(plan));
    }

    /** Each context gets a folder of its own in the source, because each has its own patterns. */
    static PlannedBuild ofCompose(SourceRequest request, ComposeApplication compose) throws IOException, PackingException {
        Map<String, String> environment = request.environment();
        Map<List<Object>, String> folders = new HashMap<>();
        Map<String, SourceFolder.Selected> contexts = new TreeMap<>();
        List<BuildApi.Dockerfile> dockerfiles = new ArrayList<>();
        for (Map.Entry<String, ComposeBuild> entry : compose.builds().entrySet()) {
            ComposeBuild build = entry.getValue();
            String at =
                    folders.computeIfAbsent(List.of(build.context(), build.dockerfile(), build.inline()), any -> entry.getKey());
            if (!contexts.containsKey(at)) {
                SourceFolder folder = SourceFolder.of(build.context(), environment);
                contexts.put(at, build.inline().isPresent()
                        ? folder.selectForText(build.inline().get()) : folder.selectFor(build.dockerfile()));
            }
            dockerfiles.add(new BuildApi.Dockerfile(
                    entry.getKey(), at, at + "/" + contexts.get(at).dockerfile().orElseThrow(), build.stage(), build.args()));
        }
        DefaultName target = request.givenName().orElseGet(compose::defaultName);
        return new PlannedBuild(request, target, "Dockerfile of " + String.join(", ", compose.builds().keySet()),
                SourceFolder.Selected.join(contexts), dockerfiles, SourceFolder.of(compose.folder(), environment).commit(),
                Optional.empty());
    }

    /** Empty if there is no commit. */
    private String commitText() {
        return commit.map(known -> known.id() + (known.dirty() ? "-dirty" : "")).orElse("");
    }

    String summary() {
        return Console.plain(target.name() + " (" + method + ")"
                + (commit.isEmpty() ? "" : " from commit " + BuildText.shortCommit(commitText()))).replace('\n', ' ');
    }

    /** Prints what the source has to note, and returns the first line of a {@link DeploySource#preview}. */
    String preview() {
        source.notes().forEach(request.console()::note);
        recipe.ifPresent(plan -> plan.warnings().forEach(text -> request.console().note("lazuli: warning: " + text)));
        return "# The cloud would build " + summary() + ".\n";
    }

    /** Returns the build if it has succeeded. @param registrySecret empty if there is none */
    BuildApi.Build run(Overrides given, BuildConfigChange change, String registrySecret, Console told) {
        BuildApi.Order order = new BuildApi.Order(UUID.randomUUID().toString(), commitText(), dockerfiles,
                request.buildFlags().noCache(), registrySecret, given.body().withBuild(change, null), given.unset());
        BuildClient client = new BuildClient(request.command().admin(), told);
        told.progress("packing the source");
        return LocalPackage.packing(request.label(), () -> {
            try (Packed packed = source.pack(LocalPackage.scratch())) {
                Path file = packed.file();
                file.toFile().deleteOnExit();
                packed.notes().forEach(told::note);
                told.print("Building " + summary() + " in the cloud.");
                return client.run(new BuildApi.Start(target.name(), order), file, FileDigest.of(file),
                        PackageSender.progress(told, "the source", Files.size(file)));
            }
        });
    }
}
