package io.lazuli.host.process;

import io.lazuli.host.RoleEnvironment;
import io.lazuli.host.code.CodeSpec;
import io.lazuli.host.sandbox.Sandbox;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * How one role host is started. Blocks.
 *
 * @param directory where its code runs; made if it is missing
 * @param code the first that it runs. All later code has the same package, secrets and need of a sandbox
 */
record RoleHostLaunch(List<String> command, RoleEnvironment environment, Path directory, CodeSpec code) {

    /** The empty line tells the node that the sandbox stands. The answer tells that the node has found the process. */
    private static final List<String> GREETING = List.of("/bin/sh", "-c", "echo; read -r found && exec \"$@\"", "role-host");

    /** @param greeting whether the process first prints an empty line, and waits for one */
    ProcessBuilder plain(boolean greeting) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(
                greeting ? Stream.concat(GREETING.stream(), command.stream()).toList() : command)
                .directory(Files.createDirectories(directory).toFile());
        builder.environment().entrySet()
                .removeIf(variable -> !environment.reachesRoleHost(variable.getKey(), variable.getValue()));
        return builder;
    }

    /** The process first prints an empty line, and waits for one. It ends with the thread that starts it. */
    ProcessBuilder in(Sandbox sandbox) throws IOException {
        sandbox.write(Files.createDirectories(directory));
        sandbox.hostRuns();
        sandbox.read(code.jars().jar());
        for (Path library : code.jars().libraries()) {
            sandbox.read(library.getParent());
        }
        for (Path file : RoleHostCommandLine.filesOf(command)) {
            sandbox.read(file);
        }
        List<String> inside = new ArrayList<>(GREETING);
        inside.addAll(List.of(command.getFirst(), "-Duser.home=/tmp"));
        inside.addAll(command.subList(1, command.size()));
        ProcessBuilder builder = sandbox.builderBoundToThread(directory, inside);
        // The command has the trust store already.
        builder.environment().putAll(
                sandbox.environment(new RoleEnvironment(environment.inherited(), environment.withheld()), System.getenv()));
        return builder;
    }
}
