package io.lazuli.cli.project;

import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Console;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Runs Maven in a project, one build at a time. Its errors go to the terminal. */
public final class MavenBuild {
    static final String FAILED = "the build failed; what is deployed stays as it is";

    /** A short run is faster without the optimizing compiler. The rest keeps new JDKs from warning about Maven's libraries. */
    private static final String JVM_OPTIONS = "-XX:TieredStopAtLevel=1 -XX:+IgnoreUnrecognizedVMOptions "
            + "--enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow";
    private static final List<String> SYSTEM_TRUST_STORES = List.of("/etc/ssl/certs/java/cacerts", "/etc/pki/java/cacerts");
    private static final Pattern PACKAGE = Pattern.compile("(?!original-).*(?<!-sources|-javadoc|-tests|-classes)\\.[jw]ar");
    private static final String LOG_COMPILER = "-Dorg.slf4j.simpleLogger.log.org.apache.maven.plugin.compiler.CompilerMojo=debug";
    private static final Pattern LOG_RECORD = Pattern.compile("\\[(DEBUG|INFO|WARNING|ERROR)] ?(.*)");
    /** Some builds of Maven print it also in batch mode. */
    private static final String RESET_COLOR = "\u001b[0m";

    private final Path project;
    private final Path jdk;
    private final boolean test;
    private volatile Process process;
    private Optional<String> compilerArguments = Optional.empty();

    public MavenBuild(Path project, Path jdk, boolean test) {
        this.project = project;
        this.jdk = jdk;
        this.test = test;
    }

    /** Refuses a build that may do more than a {@link PlainPom} says. */
    void checkPlain() throws NeedsMavenException {
        NeedsMavenException.unless(!test, "of --test");
        for (Path file : settings().keySet()) {
            NeedsMavenException.unless(!file.endsWith("maven.config") && !file.endsWith("extensions.xml"), "of " + file);
        }
        NeedsMavenException.unless(System.getenv().getOrDefault("MAVEN_ARGS", "").isBlank(), "MAVEN_ARGS is set");
        PlainPom.check(project.resolve("pom.xml"));
    }

    /** The files beside the pom that configure Maven: those of the user, of the project, and of the installation. */
    Map<Path, Sources.Fingerprint> settings() {
        Path home = Path.of(System.getProperty("user.home"));
        List<Path> tops = new ArrayList<>(List.of(home.resolve(".m2/settings.xml"), home.resolve(".m2/toolchains.xml"),
                home.resolve(".mavenrc"), Path.of("/etc/mavenrc"), project.resolve("mvnw")));
        for (Path folder = project; folder != null; folder = folder.getParent()) {
            tops.add(folder.resolve(".mvn"));
        }
        for (String folder : System.getenv().getOrDefault("PATH", "").split(File.pathSeparator, -1)) {
            Path program = Path.of(folder, "mvn");
            try {
                tops.addAll(List.of(program, program.toRealPath().resolveSibling("../conf/settings.xml")));
            } catch (IOException notInThisFolder) {
                tops.add(program);
            }
        }
        return Sources.fingerprints(tops);
    }

    /**
     * @param logCompiler whether {@link #compilerArguments} are wanted
     * @throws CliException if there is no Maven
     */
    public void start(boolean clean, boolean logCompiler) {
        compilerArguments = Optional.empty();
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
        if (logCompiler) {
            maven.redirectOutput(ProcessBuilder.Redirect.PIPE).command().add(LOG_COMPILER);
        }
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
    public Path awaitPackage(Console console) throws InterruptedException {
        Optional<String> logged = readLog(console);
        if (process.waitFor() != 0) {
            throw new CliException(FAILED);
        }
        Path target = project.resolve("target");
        try (Stream<Path> files = Files.isDirectory(target) ? Files.list(target) : Stream.empty()) {
            Path newest = files.filter(file -> PACKAGE.matcher(file.getFileName().toString()).matches())
                    .max(Comparator.comparingLong(file -> file.toFile().lastModified()))
                    .orElseThrow(() -> new CliException("the build made no jar or WAR in " + target
                            + "; name the module of the role"));
            compilerArguments = logged;
            return newest;
        } catch (IOException e) {
            throw new CliException("cannot read " + target + ": " + e);
        }
    }

    /** Those of the last build, if it has compiled and succeeded. */
    Optional<String> compilerArguments() {
        return compilerArguments;
    }

    /** Prints what a quiet Maven would, and returns the compiler's arguments. */
    private Optional<String> readLog(Console console) {
        List<String> calls = new ArrayList<>();
        boolean shown = true;
        try (BufferedReader log = process.inputReader()) {
            for (String line = log.readLine(); line != null; line = log.readLine()) {
                String text = line.replace(RESET_COLOR, "");
                Matcher record = LOG_RECORD.matcher(text);
                if (record.find()) {
                    shown = record.group(1).equals("ERROR");
                    Optional.of(record.group(2)).filter(message -> message.startsWith("-d ")).ifPresent(calls::add);
                }
                if (shown && !text.isEmpty()) {
                    console.print(Console.plain(text));
                }
            }
        } catch (IOException e) {
            cancel();
            throw new CliException("cannot read Maven's output: " + e.getMessage());
        }
        return calls.size() == 1 ? Optional.of(calls.getFirst()) : Optional.empty();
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
