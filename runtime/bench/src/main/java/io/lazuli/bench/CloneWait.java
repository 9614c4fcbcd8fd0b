package io.lazuli.bench;

import io.lazuli.kernel.files.DurableFiles;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Properties;

/**
 * Clones the commit of a distribution, and runs {@code demo} there. Maven must have the libraries already. The demonstration
 * checks its own result, and finds free ports.
 */
record CloneWait(WaitSide side) implements WaitTrial {

    private static final Path IN_CHECKOUT = Path.of("runtime/node/target/lazuli");

    @Override
    public int rounds(int asked) {
        return Math.ceilDiv(asked, 2);
    }

    @Override
    public List<WaitFigure> round() throws IOException, InterruptedException {
        // A distribution outside of a checkout must be of a commit that the working directory has.
        boolean inCheckout = side.distribution.endsWith(IN_CHECKOUT);
        Path origin = Path.of(git(inCheckout ? side.distribution : Path.of("").toAbsolutePath(), "rev-parse", "--show-toplevel"));
        String commit = inCheckout ? git(origin, "rev-parse", "HEAD") : builtCommit();
        Path clone = side.directory.resolve("clone");

        Instant start = Instant.now();
        side.servers.run("git", List.of("git", "clone", "--no-checkout", origin.toString(), clone.toString()));
        git(clone, "checkout", commit);
        System.err.print(side.servers.run("demo", List.of("env", "-u", "LAZULI_CACHE", "-u", "LAZULI_NODE_OPTS",
                "-u", "MAVEN_OPTS", "-u", "JAVA_TOOL_OPTIONS", "-u", "JDK_JAVA_OPTIONS",
                "LAZULI_JAVA_HOME=" + System.getProperty("java.home"), clone.resolve("runtime/bin/lazuli").toString(), "demo")));
        Instant end = Instant.now();

        Instant built = Files.getLastModifiedTime(clone.resolve(IN_CHECKOUT).resolve("built")).toInstant();
        DurableFiles.deleteTree(clone);
        return List.of(WaitFigure.time("a fresh clone until `demo` ends", Duration.between(start, end)),
                WaitFigure.time("a fresh clone until it is built", Duration.between(start, built)));
    }

    private String builtCommit() throws IOException {
        Properties build = new Properties();
        try (Reader reader = Files.newBufferedReader(side.distribution.resolve("build.properties"))) {
            build.load(reader);
        }
        return build.getProperty("commit").replace(" with changes", "");
    }

    private String git(Path directory, String command, String argument) throws IOException, InterruptedException {
        return side.servers.run("git", List.of("git", "-C", directory.toString(), command, argument)).strip();
    }
}
