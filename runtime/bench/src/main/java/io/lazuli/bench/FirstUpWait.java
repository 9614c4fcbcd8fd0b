package io.lazuli.bench;

import io.lazuli.kernel.files.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** How much longer {@code lazuli up} takes as the first command of a new copy of the distribution than later. */
record FirstUpWait(WaitSide side) implements WaitTrial {

    @Override
    public List<WaitFigure> round() throws IOException, InterruptedException {
        Path home = Files.createTempDirectory(side.directory, "installation").resolve("lazuli");
        install(side.distribution.toRealPath(), home);
        LaunchedCloud cloud = side.cloud(home, 1);
        Duration first = cloud.upUnprepared();
        cloud.lazuli("queue", "create", "served");
        cloud.lazuli("prepare");
        cloud.remove();
        Duration later = UpWait.time(side.cloud(home, 1));
        DurableFiles.deleteTree(home);
        return List.of(WaitFigure.time("the first `up` of one node, beyond a later one", first.minus(later)));
    }

    @Override
    public int rounds(int asked) {
        return 1;
    }

    private static void install(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.filter(any -> !any.startsWith(from.resolve("archives"))).toList()) {
                Files.copy(file, to.resolve(from.relativize(file)), StandardCopyOption.COPY_ATTRIBUTES,
                        LinkOption.NOFOLLOW_LINKS);
            }
        }
    }
}
