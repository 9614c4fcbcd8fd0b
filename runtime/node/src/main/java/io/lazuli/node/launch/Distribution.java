package io.lazuli.node.launch;

import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** The directory of one version of Lazuli, with {@code bin} and {@code lib}. */
record Distribution(Path home) {

    private static final int MAX_OUTPUT_BYTES = 2_000;

    static Distribution ofLauncher(Path launcher) throws IOException {
        return new Distribution(launcher.toRealPath().getParent().getParent());
    }

    Path launcher() {
        return home.resolve("bin/lazuli");
    }

    static List<String> command(Path launcher, List<String> arguments) {
        return Stream.concat(Stream.of("/bin/sh", launcher.toString()), arguments.stream()).toList();
    }

    /** Changes when another build is put in its place. A package names its build, and a checkout only has a date. */
    String build() throws IOException {
        Path built = home.resolve("built");
        String name = Files.readString(built).strip();
        return name.isEmpty() ? Long.toString(Files.getLastModifiedTime(built).to(TimeUnit.SECONDS)) : name;
    }

    boolean isManaged() {
        return Files.exists(home.resolve("managed"));
    }

    /** Such as {@code linux-x86_64}. It is empty if the distribution has no Java runtime, and so runs anywhere. */
    Optional<String> platform() throws IOException {
        Properties build = new Properties();
        try (InputStream in = Files.newInputStream(home.resolve("build.properties"))) {
            build.load(in);
        }
        return Optional.ofNullable(build.getProperty("platform"));
    }

    /** {@code lazuli up} names the Java runtime of its own distribution, which must not replace that of this one. */
    Map<String, String> variables() {
        String named = System.getenv().getOrDefault("LAZULI_JAVA_HOME", "");
        boolean bundled = !named.isEmpty() && Files.exists(Path.of(named).resolveSibling("built"));
        return bundled && Files.isDirectory(home.resolve("jdk")) ? Map.of("LAZULI_JAVA_HOME", "") : Map.of();
    }

    /** Runs its command line, and returns the start of the output. */
    String run(List<String> arguments, Map<String, String> moreVariables, Duration timeout) throws IOException {
        Path output = Files.createTempFile("lazuli-upgrade", ".log");
        try {
            ProcessBuilder builder =
                    new ProcessBuilder(command(launcher(), arguments)).redirectErrorStream(true).redirectOutput(output.toFile());
            builder.environment().putAll(variables());
            builder.environment().putAll(moreVariables);
            boolean succeeded = succeeds(builder.start(), timeout);
            try (InputStream in = Files.newInputStream(output)) {
                String text = new String(in.readNBytes(MAX_OUTPUT_BYTES), StandardCharsets.UTF_8);
                if (!succeeded) {
                    throw new IOException("'lazuli " + String.join(" ", arguments) + "' of that version fails: "
                            + text.lines().findFirst().orElse("it gives no reason"));
                }
                return text;
            }
        } finally {
            Files.deleteIfExists(output);
        }
    }

    private static boolean succeeds(Process process, Duration timeout) throws InterruptedIOException {
        try {
            return process.waitFor(timeout.toMillis(), TimeUnit.MILLISECONDS) && process.exitValue() == 0;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the node stops");
        } finally {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
        }
    }
}
