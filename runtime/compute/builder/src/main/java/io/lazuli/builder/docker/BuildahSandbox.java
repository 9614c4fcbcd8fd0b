package io.lazuli.builder.docker;

import io.lazuli.builder.work.BuildFailure;
import io.lazuli.builder.work.Workspace;
import io.lazuli.host.container.Container;
import io.lazuli.host.container.ContainerFiles;
import io.lazuli.host.container.ImageLaunch;
import io.lazuli.host.ids.OwnedFiles;
import io.lazuli.kernel.ids.SystemTool;
import io.lazuli.packing.image.ImageConfig;
import io.lazuli.spec.role.ImageOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Runs buildah, each time in a new container with the build's network and limits. For the build's thread; blocks. */
final class BuildahSandbox {

    private static final String PRELUDE = "buildah() { " + BuildahRoot.PROGRAM + " --root " + BuildahRoot.STORAGE
            + " --runroot /run/storage --storage-driver overlay \"$@\"; }\n";
    /** The last makes it stay in the user namespace that it has. */
    private static final Map<String, String> VARIABLES = Map.of("PATH", "/bin", "HOME", "/root", "TMPDIR", BuildahRoot.TEMPORARY,
            "GODEBUG", "netdns=go", "BUILDAH_ISOLATION", "chroot", "_CONTAINERS_USERNS_CONFIGURED", "done");
    /** buildah passes these on to the steps. */
    private static final Pattern PROXY = Pattern.compile("(?i)(https?|ftp|no)_proxy");
    private static final int SIGKILL = 9;
    private static final Duration CHMOD_TIMEOUT = Duration.ofMinutes(10);

    private final Workspace workspace;
    private final BuildahRoot root;
    private final LayerCache cache;

    /**
     * @param script for {@code sh -e}; it has no text of users
     * @param directories of the node, by their paths inside
     */
    record Call(String script, List<String> arguments, Map<String, String> variables, Map<String, Path> directories) {}

    BuildahSandbox(Workspace workspace, Buildah buildah, LayerCache cache) throws IOException {
        this.workspace = workspace;
        this.root = BuildahRoot.write(buildah, workspace.newDirectory("buildah"));
        this.cache = cache;
    }

    /** Gives a tree of the node to the containers, with modes that do not depend on the node's umask. */
    static Path handOver(Path tree) throws IOException {
        SystemTool.run(List.of("chmod", "-R", "u=rwX,go=rX", tree.toAbsolutePath().toString()), CHMOD_TIMEOUT);
        OwnedFiles.chownTree(tree, 0, 0);
        return tree;
    }

    /** Returns the exit code. */
    int run(Call call, Consumer<String> lines) throws IOException, InterruptedException {
        Container container = workspace.newContainer();
        container.allowImageBuilds();
        ContainerFiles files =
                container.mount(root, workspace.key(), ImageOptions.NONE, List.of(), workspace.network().resolverConfiguration());
        files.mountDirectory(BuildahRoot.STORAGE, cache.storage());
        files.mountDirectory(BuildahRoot.TEMPORARY, workspace.newDirectory("temporary"));
        for (String path : BuildahRoot.CACHE_MOUNTS) {
            files.mountDirectory(path, cache.mounts());
        }
        for (Map.Entry<String, Path> directory : call.directories().entrySet()) {
            files.mountDirectory(directory.getKey(), directory.getValue());
        }
        Map<String, String> variables = new TreeMap<>(call.variables());
        workspace.host().environment().ofProgram(System.getenv()).entrySet().stream()
                .filter(one -> PROXY.matcher(one.getKey()).matches()).forEach(one -> variables.put(one.getKey(), one.getValue()));
        variables.putAll(VARIABLES);
        List<String> command =
                Stream.concat(Stream.of("/bin/sh", "-ec", PRELUDE + call.script(), "sh"), call.arguments().stream()).toList();
        return workspace.run(container, new ImageLaunch(command, variables, "/", SIGKILL, ImageConfig.HealthCheck.NONE), lines);
    }

    /** For a call that runs no step, and so may fail because the cache is damaged. */
    void require(String action, Call call) throws IOException, InterruptedException {
        if (run(call, workspace::say) != 0) {
            cache.discard();
            throw new BuildFailure("buildah cannot " + action + ", see the log; the next build has an empty cache");
        }
    }
}
