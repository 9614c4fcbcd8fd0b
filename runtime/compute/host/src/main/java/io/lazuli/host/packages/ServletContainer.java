package io.lazuli.host.packages;

import io.lazuli.host.StartFailure;
import io.lazuli.kernel.files.DurableFiles;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.role.WebOptions;
import io.lazuli.storage.client.SessionContainers;
import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipFile;

/**
 * How {@code java} runs the WAR of a role. The container also reads the variables that every web program gets.
 *
 * @param arguments follow the options of the JVM
 * @param libraries the folder of the container's jars, which a sandbox must show
 * @param archive its {@link ServletArchive}, which a sandbox must show too
 */
public record ServletContainer(List<String> arguments, Path libraries, Optional<Path> archive) {

    /** With the default thresholds half of a start's CPU time goes into compiling code that never runs again. */
    static final List<String> COMPILER_OPTIONS = Stream.concat(FastStart.LATE_COMPILATION.stream(), Stream.of(
            "-XX:Tier4InvocationThreshold=100000", "-XX:Tier4MinInvocationThreshold=12000", "-XX:Tier4CompileThreshold=300000",
            "-XX:Tier4BackEdgeThreshold=800000")).toList();

    private static final String FOLDER = "servlet";
    /** Without it the JVM warns of {@code sun.misc.Unsafe}, which the libraries of most WARs use. */
    private static final String ALLOW_UNSAFE = "--sun-misc-unsafe-memory-access=allow";

    /** Reads the package, so it blocks. A WAR that is the whole package is not expected in the working directory. */
    public static ServletContainer of(InstanceKey key, WebOptions web, Path jar, Path workDirectory, long stopTimeoutMillis)
            throws IOException {
        Path packageFile = jar.toAbsolutePath();
        ServletApi api;
        try (ZipFile zip = new ZipFile(packageFile.toFile())) {
            api = ServletApi.of(new WarEntries(zip, web.war()));
        }
        Path war = web.war().equals(WebOptions.WHOLE_PACKAGE)
                ? packageFile : workDirectory.toAbsolutePath().resolve(web.war());
        return of(api, war, stopTimeoutMillis, web.storedSessions()
                ? Optional.of(SessionContainers.nameOf(key.deployment()) + "/" + key.role()) : Optional.empty());
    }

    /** The jars are sorted, because an archive fits only one order. */
    static ServletContainer of(ServletApi api, Path war, long stopTimeoutMillis, Optional<String> sessions) throws IOException {
        Path libraries = find(api);
        List<Path> jars =
                DurableFiles.list(libraries).stream().filter(file -> file.toString().endsWith(".jar")).sorted().toList();
        List<String> arguments = new ArrayList<>(List.of(
                ALLOW_UNSAFE, "-cp", jars.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator)),
                "io.lazuli.servlet." + api.word() + ".Main", war.toString(), Long.toString(stopTimeoutMillis)));
        sessions.ifPresent(arguments::add);
        return new ServletContainer(List.copyOf(arguments), libraries,
                ServletArchive.find(System.getProperty(FastStart.SHARING_PROPERTY, ""), api, jars));
    }

    /** The options of the JVM that come before the role's own, given all variables of the process. */
    public List<String> jvmOptions(Map<String, String> environment) {
        List<String> options = new ArrayList<>(COMPILER_OPTIONS);
        if (archive.isPresent() && JavaOptions.suitArchive(environment)) {
            options.addAll(List.of(ServletArchive.OPTION + archive.get(), "-Xlog:aot*=off,cds*=off"));
        }
        return options;
    }

    /** Beside {@code lib}. A node that runs from the modules of a checkout, as in a test, takes the distribution built there. */
    private static Path find(ServletApi api) {
        Path jars = ownJar().getParent();
        List<Path> places = Stream.of(jars.resolveSibling(FOLDER), jars.resolve("../../../node/target/lazuli/" + FOLDER))
                .map(folder -> folder.resolve(api.word()).normalize()).toList();
        return places.stream().filter(Files::isDirectory).findFirst().orElseThrow(() -> new StartFailure(
                StartFailure.Kind.LASTING, "this installation lacks the servlet container " + FOLDER + "/" + api.word()
                        + "; install Lazuli again, or run 'lazuli build' in its sources"));
    }

    static Path ownJar() {
        try {
            return Path.of(ServletContainer.class.getProtectionDomain().getCodeSource().getLocation().toURI());
        } catch (URISyntaxException e) {
            throw new IllegalStateException("the node's classes come from no file", e);
        }
    }
}
