package io.lazuli.host.disk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.host.WorkDirectories;
import io.lazuli.spec.instance.InstanceKey;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(OS.LINUX)
class RoleFilesTest {

    private static final long MIB = 1 << 20;
    private static final InstanceKey WEB = InstanceKey.parse("shop/web/0");

    @TempDir
    Path host;

    @Test
    void eachEntryCountsWithTheLargerOfItsLengthAndItsBlocksAndHardLinksCountOnce() throws Exception {
        Path run = Files.createDirectories(host.resolve("instances/shop.web.0-x/tmp"));
        Path reserved = Files.createFile(run.resolve("reserved"));
        assertEquals(0, new ProcessBuilder("fallocate", "--keep-size", "-l", "2MiB", reserved.toString()).start().waitFor());
        Files.createLink(run.resolve("again"), reserved);
        try (RandomAccessFile sparse = new RandomAccessFile(run.resolve("sparse").toFile(), "rw")) {
            sparse.setLength(8 * MIB);
        }

        assertEquals(10, mibOf(Map.of()));
        assertEquals(2, spaceOf(Map.of()).allocatedBytes() / MIB);
        assertEquals(8 * MIB, DiskWalk.measure(List.of(run), false).get(run).lengthBytes());
    }

    @Test
    void filesCountBeyondTheLongestPath() throws Exception {
        Path run = Files.createDirectories(host.resolve("instances/shop.web.0-x"));
        String script = "for i in $(seq 25); do mkdir $0 && cd -P $0 || exit; done; head -c 2097152 /dev/zero > data";
        try {
            assertEquals(0, new ProcessBuilder("sh", "-c", script, "d".repeat(200)).directory(run.toFile()).start().waitFor());

            assertEquals(2, mibOf(Map.of()));
        } finally {
            WorkDirectories.remove(run);
        }
    }

    @Test
    void aDeletedFileCountsOnceWhileItIsOpenUnlessItIsInMemory() throws Exception {
        Path onDisk = Files.write(host.resolve("data"), new byte[3 << 20]);
        Path inMemory = Files.write(Files.createTempFile(Path.of("/dev/shm"), "lazuli", ""), new byte[1 << 20]);
        Process holder = new ProcessBuilder("sh", "-c", "exec 3<$0 4<$0 5<$1; rm $0 $1; echo; read end", onDisk.toString(),
                inMemory.toString()).start();
        try {
            assertEquals('\n', holder.getInputStream().read());

            assertEquals(3, mibOf(Map.of(holder.pid(), WEB)));
        } finally {
            holder.destroyForcibly();
        }
    }

    @Test
    void onXfsOnlyWhatItMayHaveAllocatedAheadIsLeftOut() {
        assertEquals(MIB, DiskUsage.entryBytes(MIB, 3 * MIB, true));
        assertEquals(62 * MIB, DiskUsage.entryBytes(MIB, 64 * MIB, true));
        assertEquals(64 * MIB, DiskUsage.entryBytes(0, 64 * MIB, true));
        assertEquals(3 * MIB, DiskUsage.entryBytes(MIB, 3 * MIB, false));
    }

    @Test
    void theDeploymentWithTheMostLogsLosesItsOldestFirst() throws IOException {
        Path quiet = log("instances/wiki/web.0.log", 0);
        Path oldest = log("instances/flood/gone.0.log", 1);
        Path older = log("runs/flood.job/1-1/flood/job.1.log", 2);
        Path newest = log("instances/flood/web.0.log", 3);

        new LogTrimmer(host).trimTo(400);
        assertTrue(Files.exists(oldest));
        new LogTrimmer(host).trimTo(200);

        assertEquals(List.of(quiet, newest), Stream.of(quiet, oldest, older, newest).filter(Files::exists).toList());
    }

    private Path log(String name, long modifiedMillis) throws IOException {
        Path file = host.resolve(name);
        Files.createDirectories(file.getParent());
        return Files.setLastModifiedTime(Files.write(file, new byte[100]), FileTime.fromMillis(modifiedMillis));
    }

    private long mibOf(Map<Long, InstanceKey> processes) throws IOException {
        return spaceOf(processes).countedBytes() / MIB;
    }

    private HeldSpace spaceOf(Map<Long, InstanceKey> processes) throws IOException {
        return new RoleFiles(host, Map::of, () -> processes).spaceByOwner().get(FileOwner.of(WEB));
    }
}
