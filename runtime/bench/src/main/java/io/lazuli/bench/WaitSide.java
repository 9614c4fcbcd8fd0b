package io.lazuli.bench;

import io.lazuli.kernel.files.DurableFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

/** What a {@link WaitTrial} may use: one distribution, and a directory, ports and processes of its own. */
final class WaitSide {

    /** The options of the run. Paths are absolute. A trial leaves out the rows of a peer that was not named. */
    record Options(Rounds rounds, int connections, int megabytes, int documents, Optional<Path> azurite, Optional<Path> rclone) {}

    final Path distribution;
    final Path directory;
    final int portOffset;
    final Options options;
    final Servers servers;
    private final List<LaunchedCloud> clouds = new CopyOnWriteArrayList<>();

    WaitSide(Path distribution, Path directory, int portOffset, Options options) {
        this.distribution = distribution;
        this.directory = directory;
        this.portOffset = portOffset;
        this.options = options;
        this.servers = new Servers(directory);
    }

    /** A new cloud that has not started. All clouds of a side have the same ports. */
    LaunchedCloud cloud(int nodes) {
        return cloud(distribution, nodes);
    }

    LaunchedCloud cloud(Path copyOfDistribution, int nodes) {
        clouds.add(new LaunchedCloud(copyOfDistribution, directory.resolve("cloud-" + clouds.size()), nodes, portOffset));
        return clouds.getLast();
    }

    /** Ends all servers and clouds, and deletes the directory. Any thread may call this. */
    synchronized void end() throws IOException, InterruptedException {
        servers.close();
        for (LaunchedCloud cloud : clouds) {
            cloud.end();
        }
        DurableFiles.deleteTree(directory);
    }
}
