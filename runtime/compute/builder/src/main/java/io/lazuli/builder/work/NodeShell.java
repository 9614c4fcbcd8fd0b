package io.lazuli.builder.work;

import io.lazuli.host.agent.HostParts;
import io.lazuli.host.network.NetworkNamespace;
import io.lazuli.host.program.ScriptProcess;
import io.lazuli.host.sandbox.Sandbox;
import io.lazuli.kernel.Blocking;
import io.lazuli.net.client.TrustFiles;
import io.lazuli.packing.recipe.BuildPlan;
import io.lazuli.packing.recipe.Language;
import io.lazuli.spec.instance.InstanceKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.function.Consumer;

/** Runs scripts with the node's own tools, in a sandbox or without one. For one thread; blocks. */
final class NodeShell {

    /** A sandbox has the build's directories below this, by their names. */
    private static final Path INSIDE = Path.of("/lazuli-build");
    /** What tools need of {@code /etc}. Maven's {@code settings.xml} stays hidden, because it may have passwords. */
    private static final List<String> TOOL_FILES = List.of("/etc/maven/m2.conf", "/etc/maven/logging", "/etc/m2.conf",
            "/etc/dotnet", "/etc/debian_version", "/etc/ld.so.conf", "/etc/ld.so.conf.d");
    private static final int MAX_PROBE_LINES = 100;

    /** @param scratch is empty, and gets the home and the temporary files */
    record Directories(Path source, Path cache, Path scratch) {}

    private final HostParts host;
    private final InstanceKey key;
    private final boolean sandboxed;
    private final BuildProcesses processes;

    NodeShell(HostParts host, InstanceKey key, boolean sandboxed, BuildProcesses processes) {
        this.host = host;
        this.key = key;
        this.sandboxed = sandboxed;
        this.processes = processes;
    }

    /** The versions of a language that a script finds. @param scratch is empty */
    List<String> versions(Language language, Path scratch) throws IOException, InterruptedException {
        Path empty = Files.createDirectory(scratch.resolve("empty"));
        Queue<String> output = new ArrayBlockingQueue<>(MAX_PROBE_LINES);
        int exitCode = run(language.probe(), new Directories(empty, empty, scratch), Optional.empty(), Map.of(), false,
                output::offer);
        return exitCode == 0 ? language.versionsIn(String.join("\n", output)) : List.of();
    }

    /** Returns the exit code. The network is closed afterwards. */
    int run(String script, Directories directories, Optional<NetworkNamespace> network, Map<String, String> variables,
            boolean hasSecrets, Consumer<String> lines) throws IOException, InterruptedException {
        try (Sandbox opened = sandboxed ? Blocking.await(host.sandboxes().require()).open(key) : null) {
            Optional<Sandbox> sandbox = Optional.ofNullable(opened);
            Path temporary = Files.createDirectory(directories.scratch().resolve("tmp"));
            Map<String, String> environment = ScriptProcess.environment(host.environment(), sandbox);
            if (sandbox.isPresent()) {
                furnish(sandbox.get(), temporary, network);
            } else {
                environment.put("TMPDIR", BuildDirectories.shortPathTo(temporary).toString());
                // The node's data directory may be in a repository, whose hooks an install script would change.
                environment.put("GIT_CEILING_DIRECTORIES", directories.source().getParent().toString());
            }
            Path home = Files.createDirectory(directories.scratch().resolve("home"));
            environment.put("HOME", show(sandbox, "home", home).toString());
            environment.putAll(variables);
            // A JVM ignores HOME and TMPDIR.
            environment.merge(TrustFiles.JAVA_VARIABLE, "\"-Duser.home=" + environment.get("HOME") + "\" \"-Djava.io.tmpdir="
                    + environment.get("TMPDIR") + "\"", (given, own) -> own + " " + given);
            environment.put(BuildPlan.CACHE_VARIABLE, show(sandbox, "cache", directories.cache()).toString());
            return processes.run(sandbox, show(sandbox, "app", directories.source()), script, environment, hasSecrets, lines);
        }
    }

    private static void furnish(Sandbox sandbox, Path temporary, Optional<NetworkNamespace> network) throws IOException {
        sandbox.mount(Sandbox.HOME, temporary, false);
        for (String file : TOOL_FILES) {
            sandbox.read(Path.of(file));
        }
        if (network.isPresent()) {
            sandbox.join(network.get());
        }
    }

    /** Returns the directory's path as the script sees it. */
    private static Path show(Optional<Sandbox> sandbox, String name, Path directory) throws IOException {
        if (sandbox.isEmpty()) {
            return directory;
        }
        sandbox.get().mount(INSIDE.resolve(name), directory, false);
        return INSIDE.resolve(name);
    }
}
