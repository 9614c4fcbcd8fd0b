package io.lazuli.systemtest.builds;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.systemtest.support.SealedMachine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * A cloud for applications that go from a clone to their first answer with one command. The node is not root, the project has a
 * sandbox and its own network, and the libraries come from mirrors with a password. Each deploy prints its time and its log.
 */
final class CloneCloud implements AutoCloseable {

    private static final String MIRROR_PASSWORD = "mirror-password";

    private final SealedMachine machine;
    private final Process mirror;
    private final String searchPath;

    /** @param program of a toolchain that may lie outside of /usr */
    CloneCloud(String name, String program, List<String> mirrorKinds) throws IOException, InterruptedException {
        Optional<Path> found = Stream.of(System.getenv("PATH").split(":")).map(folder -> Path.of(folder, program))
                .filter(Files::isRegularFile).findFirst();
        Path tools = found.isPresent() ? found.get().toRealPath().getParent() : Path.of("/usr/bin");
        machine = new SealedMachine(name,
                "-Dlazuli.host.sandbox.read-only.0=" + (tools.endsWith("bin") ? tools.getParent() : tools));
        searchPath = "PATH=" + machine.run("printenv", "PATH") + ":" + tools;
        String home = machine.home().toString();
        assertEquals(0, new ProcessBuilder("cp", "-r", "src/test/resources/builds", "src/test/resources/images", home)
                .start().waitFor());
        mirror = new ProcessBuilder("/usr/bin/python3", home + "/builds/mirror.py", "sh", home + "/enter", "0")
                .redirectError(machine.home().resolve("mirror.log").toFile()).start();
        assertEquals("ready", mirror.inputReader().readLine());
        machine.runAsRoot("sh", "-c",
                "echo 65534:200000:65536 > ids && mount --bind ids /etc/subuid && mount --bind ids /etc/subgid");
        machine.run("env", searchPath, "lazuli", "up", "--nodes", "1", "--timeout", "300");
        machine.lazuli("project set default --sandbox --network");
        for (String kind : mirrorKinds) {
            machine.lazuli("mirror set " + kind + " http://ci:" + MIRROR_PASSWORD + "@127.0.0.1:4873/" + kind + "/");
        }
    }

    SealedMachine machine() {
        return machine;
    }

    /** The script {@code builds/clone} makes the application. Returns the log of the deploy, as the next two do. */
    String cloneAndDeploy(String name, String flags, String answer) {
        machine.run("env", searchPath, "bash", "builds/clone", name);

        String log = deploy(name, flags, answer, "first");

        String history = machine.lazuli("history " + name + " --json");
        assertTrue(history.contains('"' + machine.run("git", "-C", name, "rev-parse", "HEAD") + '"'), history);
        return log;
    }

    String changeAndDeploy(String name, String path, String text) throws IOException {
        Path file = machine.home().resolve(name).resolve(path);
        Files.writeString(file, Files.readString(file).replace(text, "changed"));
        return deploy(name, "", "changed", "second");
    }

    String deploy(String name, String flags, String answer, String which) {
        long startNanos = System.nanoTime();
        String log = machine.run("sh", "-c", "cd " + name + " && lazuli deploy ." + flags + " 2>&1");
        String page = get(name, "");
        System.out.printf("%s: %s deploy answers after %d s%n", name, which,
                TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNanos));
        System.out.println(log);
        assertTrue(page.contains(answer) && page.endsWith("200"), page);
        assertFalse(log.contains(MIRROR_PASSWORD), log);
        return log;
    }

    /** The status follows the body. */
    String get(String deployment, String path) {
        return machine.run("curl", "-sS", "-w", " %{http_code}", "-H", "Host: " + deployment + ".localhost",
                SealedMachine.GATEWAY + path);
    }

    @Override
    public void close() throws IOException {
        mirror.destroy();
        machine.close();
    }
}
