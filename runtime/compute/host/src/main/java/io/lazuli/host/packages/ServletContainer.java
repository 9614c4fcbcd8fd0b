package io.lazuli.host.packages;

import io.lazuli.host.InstanceKey;
import io.lazuli.host.StartFailure;
import io.lazuli.host.WebOptions;
import io.lazuli.storage.client.SessionContainers;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.ZipFile;

/**
 * How {@code java} runs the WAR of a role. The container also reads the variables that every web program gets.
 *
 * @param arguments follow the options of the JVM
 * @param libraries the folder of the container's jars, which a sandbox must show
 */
public record ServletContainer(List<String> arguments, Path libraries) {

    private static final String FOLDER = "servlet";
    /** From this version on a JVM warns of {@code sun.misc.Unsafe}, which the libraries of most WARs use. */
    private static final int FIRST_JAVA_THAT_WARNS = 24;

    /** Reads the package, so it blocks. A WAR that is the whole package is not expected in the working directory. */
    public static ServletContainer of(InstanceKey key, WebOptions web, Path jar, Path workDirectory, long stopTimeoutMillis)
            throws IOException {
        Path packageFile = jar.toAbsolutePath();
        ServletApi api;
        try (ZipFile zip = new ZipFile(packageFile.toFile())) {
            api = ServletApi.of(new WarEntries(zip, web.war()));
        }
        Path libraries = find(api);
        Path war = web.war().equals(WebOptions.WHOLE_PACKAGE)
                ? packageFile : workDirectory.toAbsolutePath().resolve(web.war());
        List<String> arguments = new ArrayList<>(List.of("-cp", libraries + "/*", "io.lazuli.servlet." + api.word() + ".Main",
                war.toString(), Long.toString(stopTimeoutMillis)));
        if (Runtime.version().feature() >= FIRST_JAVA_THAT_WARNS) {
            arguments.addFirst("--sun-misc-unsafe-memory-access=allow");
        }
        if (web.storedSessions()) {
            arguments.add(SessionContainers.nameOf(key.deployment()) + "/" + key.role());
        }
        return new ServletContainer(List.copyOf(arguments), libraries);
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

    private static Path ownJar() {
        try {
            return Path.of(ServletContainer.class.getProtectionDomain().getCodeSource().getLocation().toURI());
        } catch (URISyntaxException e) {
            throw new IllegalStateException("the node's classes come from no file", e);
        }
    }
}
