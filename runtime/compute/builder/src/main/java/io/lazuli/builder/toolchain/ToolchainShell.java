package io.lazuli.builder.toolchain;

import io.lazuli.builder.work.BuildFailure;
import io.lazuli.builder.work.Workspace;
import io.lazuli.host.container.Container;
import io.lazuli.host.container.ContainerFiles;
import io.lazuli.host.container.ImageLaunch;
import io.lazuli.host.image.UnpackedImage;
import io.lazuli.packing.ApplicationLayer;
import io.lazuli.packing.image.ImageConfig;
import io.lazuli.packing.recipe.BuildPlan;
import io.lazuli.packing.recipe.Companion;
import io.lazuli.packing.recipe.Language;
import io.lazuli.spec.agent.Exits;
import io.lazuli.spec.role.ImageOptions;
import io.lazuli.spec.role.VolumeMount;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Runs scripts in a toolchain's image, each in a new container, as the image's user and without its entrypoint. Blocks.
 *
 * @param companions their images are shown read-only, and their programs are on the {@code PATH}
 */
record ToolchainShell(Workspace workspace, UnpackedImage image, String reference, Map<Companion, UnpackedImage> companions) {

    private static final String HOME = "/.lazuli/home";
    private static final String TEMPORARY = "/.lazuli/tmp";
    private static final String CACHE = "/.lazuli/cache";
    private static final int MAX_PROBE_CHARS = 16 << 10;
    private static final int NOT_FOUND_CODE = 127;
    private static final int SIGTERM = 15;

    ToolchainImage.Traits traits() throws IOException, InterruptedException {
        Container container = workspace.newContainer();
        ContainerFiles files = mount(container);
        Optional<String> bash = outputOf(container, "command -v bash").lines().filter(line -> line.startsWith("/")).findFirst();
        return new ToolchainImage.Traits(files.uid(), files.gid(), bash);
    }

    List<String> versions(Language language) throws IOException, InterruptedException {
        Container container = workspace.newContainer();
        mount(container);
        String probe = Companion.before(List.copyOf(companions.keySet()), language.probe());
        return language.versionsIn(outputOf(container, probe));
    }

    /** It is empty if the script fails. */
    private String outputOf(Container container, String script) throws IOException, InterruptedException {
        StringBuffer output = new StringBuffer();
        int exitCode = workspace.run(container, launch(script, HOME, variables()), line -> {
            if (output.length() < MAX_PROBE_CHARS) {
                output.append(line).append('\n');
            }
        });
        if (exitCode != 0) {
            output.toString().lines().forEach(workspace::say);
            return "";
        }
        return output.toString();
    }

    /** Runs the plan's script in the source, which it sees where the application will run. */
    void build(BuildPlan plan, Path cache) throws IOException, InterruptedException {
        String script = Companion.around(List.copyOf(companions.keySet()), plan);
        Container container = workspace.newContainer();
        ContainerFiles files = mount(container);
        bind(files, ApplicationLayer.DIRECTORY, workspace.source());
        bind(files, CACHE, cache);
        Map<String, String> variables = new HashMap<>();
        if (workspace.host().environment().trust().isPresent()) {
            files.trust(workspace.host().environment().trust().get());
            variables.putAll(ContainerFiles.TRUST.variables());
        }
        variables.putAll(variables());
        variables.putAll(workspace.variables());
        variables.put(BuildPlan.CACHE_VARIABLE, CACHE);
        int exitCode = workspace.run(container, launch(script, ApplicationLayer.DIRECTORY, variables));
        if (exitCode != 0) {
            throw new BuildFailure("its script " + Exits.describe(exitCode)
                    + (exitCode == NOT_FOUND_CODE ? "; a program was not found in " + reference : ""));
        }
    }

    private ContainerFiles mount(Container container) throws IOException {
        ContainerFiles files = container.mount(
                image, workspace.key(), ImageOptions.NONE, List.of(), workspace.network().resolverConfiguration());
        bind(files, HOME, workspace.newDirectory("home"));
        bind(files, TEMPORARY, workspace.newDirectory("tmp"));
        for (Map.Entry<Companion, UnpackedImage> companion : companions.entrySet()) {
            files.mountImage(companion.getKey().directory(), companion.getValue());
        }
        return files;
    }

    private static void bind(ContainerFiles files, String path, Path directory) throws IOException {
        files.mountVolume(new VolumeMount(path, path, 0), directory);
    }

    private Map<String, String> variables() {
        Map<String, String> variables = ToolchainImage.variablesOf(image.config());
        variables.putAll(Map.of("HOME", HOME, "TMPDIR", TEMPORARY));
        return variables;
    }

    private static ImageLaunch launch(String script, String directory, Map<String, String> variables) {
        return new ImageLaunch(List.of("/bin/sh", "-c", script), variables, directory, SIGTERM, ImageConfig.HealthCheck.NONE);
    }
}
