package io.lazuli.testing.process;

import io.lazuli.kernel.files.DurableFiles;
import io.lazuli.testing.Output;
import io.lazuli.testsupport.LongForm;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Runs {@code bin/lazuli}, of this build or of another one, for the tests that need processes. */
public final class Launcher {

    private static final int FEW_NODES = 4;
    private static final Duration COMMAND_TIMEOUT = Duration.ofMinutes(20);
    private static Path built;

    private Launcher() {}

    /**
     * The launcher of this build. The first call records the archives from which its nodes start, and lets commands in this JVM
     * start nodes with it.
     */
    public static synchronized Path built() {
        if (built == null) {
            Path launcher = find();
            System.out.print(run(launcher, Map.of(), List.of("prepare")).error());
            System.setProperty("lazuli.launcher", launcher.toString());
            built = launcher;
        }
        return built;
    }

    private static Path find() {
        for (Path directory = Path.of("").toAbsolutePath(); directory != null; directory = directory.getParent()) {
            Path launcher = directory.resolve("runtime/bin/lazuli");
            if (Files.isExecutable(launcher)) {
                if (!Files.exists(directory.resolve("runtime/node/target/lazuli/built"))) {
                    throw new AssertionError("the distribution is not built; run 'mvn verify' or 'runtime/bin/lazuli build'");
                }
                return launcher;
            }
        }
        throw new AssertionError("runtime/bin/lazuli not found above " + Path.of("").toAbsolutePath());
    }

    /**
     * The options for the JVMs of a test's nodes. Nodes and role hosts that live for minutes are not worth the better compiler.
     * While two test classes share the cores, a node that is merely slow must not count as lost; many nodes see to that
     * themselves.
     */
    public static String nodeOptions(int nodes) {
        return "-XX:TieredStopAtLevel=1 -XX:CompileThresholdScaling=2"
                + " -Dlazuli.host.role-host.jvm-options.0=-XX:TieredStopAtLevel=1"
                + (nodes > FEW_NODES || LongForm.isOn() ? "" : " -Dlazuli.cluster.acceptable-pause=3s");
    }

    /** The variables that give nodes these options of their JVM. */
    static Map<String, String> nodeEnvironment(String options) {
        return Map.of("LAZULI_NODE_OPTS", options);
    }

    /** @param environment added to the variables of this process */
    static Output run(Path launcher, Map<String, String> environment, List<String> arguments) {
        List<String> line = new ArrayList<>(List.of(launcher.toString()));
        line.addAll(arguments);
        Path output = temporaryDirectory("lazuli-command");
        try {
            Path out = output.resolve("out");
            Path err = output.resolve("err");
            ProcessBuilder builder = new ProcessBuilder(line).redirectOutput(out.toFile()).redirectError(err.toFile());
            builder.environment().putAll(environment);
            Process process = builder.start();
            process.getOutputStream().close();
            if (!process.waitFor(COMMAND_TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
                process.destroyForcibly();
                throw new AssertionError(String.join(" ", arguments) + " did not end within " + COMMAND_TIMEOUT);
            }
            return new Output(process.exitValue(), Files.readString(out), Files.readString(err));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError("interrupted", e);
        } finally {
            delete(output);
        }
    }

    static Path temporaryDirectory(String prefix) {
        try {
            return Files.createTempDirectory(prefix);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public static void delete(Path directory) {
        try {
            DurableFiles.deleteTree(directory);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
