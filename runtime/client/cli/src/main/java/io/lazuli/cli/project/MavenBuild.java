package io.lazuli.cli.project;

import io.lazuli.cli.terminal.CliException;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Runs Maven in a project, one build at a time. Its errors go straight to the terminal. */
public final class MavenBuild {
    /** A short run is faster without the optimizing compiler. The rest keeps new JDKs from warning about Maven's libraries. */
    private static final String JVM_OPTIONS = "-XX:TieredStopAtLevel=1 -XX:+IgnoreUnrecognizedVMOptions "
            + "--enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow";
    private static final List<String> SYSTEM_TRUST_STORES = List.of("/etc/ssl/certs/java/cacerts", "/etc/pki/java/cacerts");
    private static final Pattern PACKAGE = Pattern.compile("(?!original-).*(?<!-sources|-javadoc|-tests|-classes)\\.[jw]ar");

    private final Path project;
    private final Path jdk;
    private final boolean test;
    private volatile Process process;

    public MavenBuild(Path project, Path jdk, boolean test) {
        this.project = project;
        this.jdk = jdk;
        this.test = test;
    }

    /** @throws CliException if there is no Maven */
    public void start(boolean clean) {
        Path wrapper = project.resolve("mvnw");
        List<String> line = new ArrayList<>(List.of(Files.isExecutable(wrapper) ? wrapper.toString() : "mvn", "-B", "-q"));
        if (!test) {
            line.add("-Dmaven.test.skip");
        }
        if (clean && Files.exists(project.resolve("target"))) {
            line.add("clean");
        }
        line.add("package");
        ProcessBuilder maven =
                new ProcessBuilder(line).directory(project.toFile()).inheritIO().redirectInput(new File("/dev/null"));
        if (Files.isExecutable(jdk.resolve("bin/javac"))) {
            maven.environment().put("JAVA_HOME", jdk.toString());
        }
        maven.environment().merge("MAVEN_OPTS", JVM_OPTIONS + trustStore(), (users, ours) -> ours + " " + users);
        try {
            process = maven.start();
        } catch (IOException e) {
            throw new CliException("Maven (mvn) is needed on the PATH; install it and try again: " + e.getMessage());
        }
    }

    /** Returns the newest jar or WAR in {@code target} when Maven has ended, or fails with a {@link CliException}. */
    public Path awaitPackage() throws InterruptedException {
        if (process.waitFor() != 0) {
            throw new CliException("the build failed; what is deployed stays as it is");
        }
        Path target = project.resolve("target");
        try (Stream<Path> files = Files.isDirectory(target) ? Files.list(target) : Stream.empty()) {
            return files.filter(file -> PACKAGE.matcher(file.getFileName().toString()).matches())
                    .max(Comparator.comparingLong(file -> file.toFile().lastModified()))
                    .orElseThrow(() -> new CliException("the build made no jar or WAR in " + target
                            + "; name the module of the role"));
        } catch (IOException e) {
            throw new CliException("cannot read " + target + ": " + e);
        }
    }

    /** Ends a build that runs; for any thread. */
    public void cancel() {
        Process running = process;
        if (running != null && running.isAlive()) {
            running.descendants().forEach(ProcessHandle::destroy);
            running.destroy();
        }
    }

    /** The distribution's own JDK does not know the authority that has signed a company's mirror, but the system does. */
    private String trustStore() {
        return Files.notExists(jdk.resolveSibling("bin").resolve("lazuli")) ? "" : SYSTEM_TRUST_STORES.stream()
                .filter(store -> Files.isReadable(Path.of(store))).findFirst()
                .map(store -> " -Djavax.net.ssl.trustStore=" + store).orElse("");
    }
}
