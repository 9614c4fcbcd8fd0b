package io.lazuli.bench;

import io.lazuli.bench.WaitFigure.Unit;
import io.lazuli.kernel.files.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The time until new files of one folder are in another. The node is warm, and each round has new clients and containers. */
final class SyncWait implements WaitTrial {

    private static final int FILES = 10_000;
    private static final int MEBIBYTES = 1_024;
    private static final int WARM_UP_MEBIBYTES = 256;
    /** Each round leaves its large files in the cloud. */
    private static final int MAX_ROUNDS = 3;
    private static final List<String> ROWS = List.of("`sync` of 10,000 small files", "`sync` of a new file of 1 GiB");

    private final WaitSide side;
    private final LaunchedCloud cloud;
    private int containers;

    SyncWait(WaitSide side) {
        this.side = side;
        this.cloud = side.cloud(1);
    }

    @Override
    public void prepare() throws IOException, InterruptedException {
        cloud.up();
        seconds(Optional.empty(), WARM_UP_MEBIBYTES);
    }

    @Override
    public int rounds(int asked) {
        return Math.min(asked, MAX_ROUNDS);
    }

    @Override
    public List<WaitFigure> round() throws IOException, InterruptedException {
        List<Double> own = seconds(Optional.empty(), MEBIBYTES);
        List<Double> peer = side.options.rclone().isPresent() ? seconds(side.options.rclone(), MEBIBYTES) : List.of();
        List<WaitFigure> figures = new ArrayList<>();
        for (int row = 0; row < ROWS.size(); row++) {
            figures.add(new WaitFigure(ROWS.get(row), own.get(row), Unit.SECONDS));
            if (!peer.isEmpty()) {
                figures.add(new WaitFigure(
                        ROWS.get(row) + ", against `rclone bisync`", own.get(row) / peer.get(row), Unit.TIME_RATIO));
            }
        }
        return figures;
    }

    /** Returns a time for each row: that of rclone if it is given, or else that of Lazuli. */
    private List<Double> seconds(Optional<Path> rclone, int mebibytes) throws IOException, InterruptedException {
        SyncContainer container = SyncContainer.create(cloud, "folder-" + containers++);
        Path directory = Files.createDirectory(side.directory.resolve(container.name()));
        SyncTool tool = rclone.isPresent() ? new RclonePeer(rclone.get(), directory, side.servers, container, container)
                : new LazuliSync(side.distribution, directory, side.servers, container, container);
        try (CountedLink ofA = new CountedLink(); CountedLink ofB = new CountedLink()) {
            SyncPair pair = new SyncPair(tool, directory, List.of(ofA, ofB), side.servers);
            return List.of(pair.addSmallFiles("small", FILES).seconds(), pair.putLargeFile(mebibytes, 0).seconds());
        } finally {
            side.servers.close();
            DurableFiles.deleteTree(directory);
        }
    }
}
