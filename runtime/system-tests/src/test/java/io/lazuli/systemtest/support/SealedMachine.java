package io.lazuli.systemtest.support;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.api.ApiJson;
import io.lazuli.testing.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * A machine of namespaces without a way out, where a user who is not root runs the distribution. The script {@code machine} has
 * its addresses. With {@code -Dlazuli.keep} it outlives its test, and the next run uses it again.
 */
public final class SealedMachine implements AutoCloseable {

    public static final String GATEWAY = "http://127.0.0.1:10088/";

    private static final Path SOURCES = Path.of("src/test/resources/networks");
    private static final boolean KEEP = System.getProperty("lazuli.keep") != null;
    private static final String NODE_USER = "65534";
    private static final String OTHER_USER = "65533";
    private static final long COMMAND_TIMEOUT_MINUTES = 6;

    private final Path home;
    private final Optional<Process> init;
    private boolean failed;

    public record Result(int status, String out, String error) {}

    public SealedMachine(String name, String nodeOptions) throws IOException {
        // A sandbox has a /tmp of its own, and must see the distribution.
        Path parent = Path.of("/var/tmp");
        home = KEEP ? Files.createDirectories(parent.resolve(name)) : Files.createTempDirectory(parent, name);
        Files.copy(SOURCES.resolve("probe.py"), home.resolve("probe.py"), StandardCopyOption.REPLACE_EXISTING);
        init = Files.exists(home.resolve("enter")) ? Optional.empty() : Optional.of(boot(nodeOptions));
    }

    private Process boot(String nodeOptions) throws IOException {
        must(List.of("cp", "-a", "../../runtime/node/target/lazuli", SOURCES + "/machine", home.toString()));
        must(List.of("chown", "-R", NODE_USER + ":" + NODE_USER, home.toString()));
        must(List.of("chmod", "755", home.toString()));
        Process unshare = new ProcessBuilder("bash", "machine", KEEP ? "keep" : "").directory(home.toFile())
                .redirectError(home.resolve("machine.log").toFile()).start();
        assertEquals("ready", unshare.inputReader().readLine(), "see " + home + "/machine.log");
        long pid = unshare.children().findFirst().orElseThrow().pid();
        Files.writeString(home.resolve("enter"), """
                user=$1; shift
                [ /proc/%1$d/cwd -ef %2$s ] || { echo "this machine has ended; remove %2$s" >&2; exit 1; }
                exec nsenter --target %1$d --net --mount --pid --ipc --wd setpriv --reuid=$user --regid=$user --clear-groups \\
                  env -i HOME=%2$s PATH=%2$s/lazuli/bin:/usr/local/bin:/usr/bin:/bin LAZULI_DATA=%2$s/cloud \\
                  LAZULI_CACHE=/dev/null LAZULI_JAVA_HOME='%3$s' LAZULI_NODE_OPTS='-XX:TieredStopAtLevel=1 %4$s' "$@"
                """.formatted(pid, home, System.getProperty("java.home"), nodeOptions));
        System.out.printf("Use the machine as in 'sh %s/enter %s lazuli ps'; 'kill -9 %d' ends it.%n", home, NODE_USER, pid);
        return unshare;
    }

    /** False for a machine that was kept. */
    public boolean isNew() {
        return init.isPresent();
    }

    /** Returns the output of a command that must succeed. Its words have no blanks. */
    public String lazuli(String words) {
        return run(("lazuli " + words).split(" "));
    }

    public Result tryLazuli(String words) {
        return tryRun(("lazuli " + words).split(" "));
    }

    public Result tryRun(String... command) {
        return execute(as(NODE_USER, command));
    }

    public String run(String... command) {
        return must(as(NODE_USER, command));
    }

    public String runAsRoot(String... command) {
        return must(as("0", command));
    }

    /** The nodes' user owns it, and commands run in it. */
    public Path home() {
        return home;
    }

    /** The process ends with the machine at the latest. */
    public Process start(String words) throws IOException {
        return new ProcessBuilder(as(NODE_USER, words.split(" "))).redirectErrorStream(true).start();
    }

    /** The folder of a deployment, for further files. */
    public Path folder(String name) throws IOException {
        return Files.createDirectories(home.resolve("apps").resolve(name));
    }

    /** Deploys a folder with {@code probe.py}, and waits until it is Ready. */
    public void deploy(String project, String name, String serviceConf) throws IOException {
        Files.copy(home.resolve("probe.py"), folder(name).resolve("probe.py"), StandardCopyOption.REPLACE_EXISTING);
        Files.writeString(folder(name).resolve("service.conf"), serviceConf);
        lazuli("deploy " + folder(name) + " --name " + name + " --project " + project);
    }

    /** Runs a function of {@code probe.py} as the code of the web role at {@code HOST.localhost}. */
    public String inside(String host, String... call) {
        return run("curl", "--silent", "--show-error", "--header", "Host: " + host + ".localhost", "--data",
                new String(ApiJson.write(call), StandardCharsets.UTF_8), GATEWAY);
    }

    /** Runs it as another user of the machine. */
    public String beside(String... call) {
        return must(as(OTHER_USER, Stream.concat(Stream.of("python3", "probe.py"), Stream.of(call)).toArray(String[]::new)));
    }

    public String pidOf(String node) throws IOException {
        return Files.readString(home.resolve("cloud").resolve(node).resolve("node.pid")).split(" ", 2)[0];
    }

    /** Makes {@link #close} leave the logs. */
    public void noteFailure() {
        failed = true;
    }

    @Override
    public void close() throws IOException {
        if (KEEP) {
            return;
        }
        Process unshare = init.orElseThrow();
        unshare.getOutputStream().close();
        Await.until("the machine has ended", () -> !unshare.isAlive());
        if (failed) {
            System.out.println("The logs are in " + home);
        } else {
            assertEquals(0, new ProcessBuilder("rm", "-rf", home.toString()).start().onExit().join().exitValue());
        }
    }

    private List<String> as(String user, String... command) {
        return Stream.concat(Stream.of("sh", home + "/enter", user), Stream.of(command)).toList();
    }

    private String must(List<String> command) {
        Result result = execute(command);
        failed |= result.status() != 0;
        assertEquals(0, result.status(), () -> String.join(" ", command) + ": " + result);
        return result.out();
    }

    private Result execute(List<String> command) {
        Path out = home.resolve("command.out");
        Path error = home.resolve("command.err");
        try {
            Process process = new ProcessBuilder(command).redirectOutput(out.toFile()).redirectError(error.toFile()).start();
            process.getOutputStream().close();
            int status = process.onExit().orTimeout(COMMAND_TIMEOUT_MINUTES, TimeUnit.MINUTES).join().exitValue();
            return new Result(status, Files.readString(out).strip(), Files.readString(error));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
