package io.lazuli.systemtest.released;

import io.lazuli.testing.process.LazuliCloud;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** What released versions left behind, in {@code src/test/resources/released}; its README says what is in there. */
final class ReleasedCloud {

    private static final int UNPACK_TIMEOUT_SECONDS = 120;

    private ReleasedCloud() {}

    static Path file(String name) {
        try {
            return Path.of(ReleasedCloud.class.getResource("/released/" + name).toURI());
        } catch (URISyntaxException e) {
            throw new IllegalStateException(e);
        }
    }

    /** A fresh copy of the cloud in an archive, not started yet. */
    static LazuliCloud unpack(String archive) throws IOException, InterruptedException {
        Path data = Files.createTempDirectory("lazuli-released");
        extract(archive, data);
        List<Path> nodes;
        try (Stream<Path> directories = Files.list(data)) {
            nodes = directories.filter(directory -> Files.exists(directory.resolve("node.conf"))).toList();
        }
        return new LazuliCloud(data, nodes.size(), "");
    }

    static void extract(String name, Path data) throws IOException, InterruptedException {
        Path archive = file(name);
        Process tar = new ProcessBuilder("tar", "-xf", archive.toString(), "--strip-components=1", "-C", data.toString())
                .inheritIO().start();
        if (!tar.waitFor(UNPACK_TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
            tar.destroyForcibly();
            throw new AssertionError("tar did not unpack " + archive + " within " + UNPACK_TIMEOUT_SECONDS + " s");
        }
        if (tar.exitValue() != 0) {
            throw new AssertionError("tar ended with " + tar.exitValue() + " on " + archive);
        }
    }
}
