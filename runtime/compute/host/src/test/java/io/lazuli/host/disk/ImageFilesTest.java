package io.lazuli.host.disk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.host.WorkDirectories;
import io.lazuli.host.ids.IdSpace;
import io.lazuli.host.ids.OwnedFiles;
import io.lazuli.kernel.files.DurableFiles;
import io.lazuli.testsupport.Needs;
import io.lazuli.testsupport.Prerequisite;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Needs(Prerequisite.USER_NAMESPACES)
class ImageFilesTest {

    @Test
    void privateFilesOfAnImageAreMeasuredAndRemovedWithoutFollowingLinks(@TempDir Path host) throws IOException {
        Path outside = Files.write(host.resolve("outside"), new byte[2 << 20]);
        Path run = host.resolve("instances/shop.web.0-x");
        Path closed = run.resolve("-closed\n");
        DurableFiles.createPrivateDirectory(closed);
        Files.write(closed.resolve("data"), new byte[1 << 20]);
        Files.createSymbolicLink(closed.resolve("link"), host);
        OwnedFiles.chownTree(closed, 101, 102);

        assertEquals(IdSpace.get().groups().toMachine(102), (int) Files.getAttribute(closed, "unix:gid"));
        assertEquals(1, OwnedFiles.bytes(run) >> 20);
        assertEquals(1, WorkFiles.spaceByOwner(host).get(new FileOwner("shop", "web")).countedBytes() >> 20);
        new WorkDirectories(run.getParent()).sweep();
        assertTrue(Files.notExists(run));
        assertEquals(0, OwnedFiles.bytes(run));
        assertEquals(IdSpace.get().users().own(), (int) Files.getAttribute(outside, "unix:uid"));
    }
}
