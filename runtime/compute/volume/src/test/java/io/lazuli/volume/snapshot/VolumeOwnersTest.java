package io.lazuli.volume.snapshot;

import static io.lazuli.volume.snapshot.NodeWithIds.shell;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.lazuli.fabric.volume.SnapshotRoot;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.Needs;
import io.lazuli.testsupport.Prerequisite;
import io.lazuli.volume.snapshot.linux.OpenFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag(Area.CONTAINERS)
@Needs({Prerequisite.MOUNTS, Prerequisite.UIDMAP, Prerequisite.USER_NAMESPACES, Prerequisite.PYTHON})
class VolumeOwnersTest {

    private static final String TREE = """
            umask 077; mkdir -p base/1 shared closed; echo row > base/1/table; ln base/1/table twin; echo x > closed/file
            ln -s table base/1/link; mkfifo base/pipe; echo run > tool; chown -hR 1000:1000 .; chown -h 65536:65534 base/1/link
            chown 1:51 shared; chmod 3770 shared; chmod 6750 tool; chmod 0 closed/file closed; echo own > of-node
            """;
    /** Its ACL names the node's user and two ids of the image. */
    private static final String ATTRIBUTES = """
            /usr/bin/python3 -Ic '
            import os, struct
            acl = struct.pack("<I" + "HHi" * 7, 2, 1, 7, -1, 2, 4, 0, 2, 6, 34, 4, 0, -1, 8, 1, 65536, 16, 0, -1, 32, 0, -1)
            for path in (".", "base/1", "twin", "closed", "closed/file", "tool"):
                mode = os.stat(path).st_mode
                os.setxattr(path, "user.oc.id", path.encode() * 200)
                os.setxattr(path, "system.posix_acl_access", acl)
                os.chmod(path, mode)
            os.setxattr("base/1", "system.posix_acl_default", acl)'
            """;
    private static final String DESCRIBE = """
            { find . -printf '%p %U:%G %M %n %T@ %l\\n'; find . -type f -exec cksum {} +; find . -exec /usr/bin/python3 -ISc '
            import os, sys
            for path in sys.argv[1:]:
                for name in os.listxattr(path, follow_symlinks=False):
                    print(path, name, os.getxattr(path, name).hex())' {} +; } | sort
            """;
    private static final String MAPPER = """
            exec setpriv --reuid 1000 --regid 1000 --clear-groups python3 -Ic '
            import mmap, os
            log = open("log", "w")
            table = mmap.mmap(os.open("base/1/table", os.O_RDWR), 0)
            while byte := os.read(0, 1):
                table[:1] = byte
                os.write(1, byte)'
            """;

    record Stored(SnapshotRoot root, Map<String, byte[]> packs, String description) {}

    @TempDir
    Path shared;

    @Test
    void filesKeepTheirOwnersOnNodesWithOtherIdsAndANodeWithoutAnyRefusesThem() throws Exception {
        NodeWithIds.FIRST.run(shared, getClass(), "store");
        NodeWithIds.SECOND.run(shared, getClass(), "restore");
        NodeWithIds.ROOT.run(shared, getClass(), "restore");
        NodeWithIds.WITHOUT_RANGE.run(shared, getClass(), "refuse");
    }

    @Test
    void changesOfPrivateFilesAreFoundAndADeadBrokerCostsOnlyOneSnapshot() throws Exception {
        NodeWithIds.FIRST.run(shared, getClass(), "change");
    }

    @Test
    void aNodeWithoutABrokerKeepsTheAttributesOfWhatItMayNotReadOrWrite() throws Exception {
        NodeWithIds.WITHOUT_RANGE.run(shared, getClass(), "unlock");
    }

    static void unlock(Path shared) throws IOException {
        VolumeFixture volume = empty(shared);
        List<String> paths = List.of("closed/file", "closed", "fixed", "");
        volume.writeFile("closed/file", 10);
        volume.writeFile("fixed", 10);
        for (int round = 0; round < 2; round++) {
            for (String path : paths) {
                TestAttributes.set(volume.data.resolve(path), "user.a", Trees.bytes(volume.random, 8));
                TestAttributes.set(volume.data.resolve(path), Acl.ACCESS_ATTRIBUTE, TestAttributes.acl(volume.random, 33));
                Trees.setMode(volume.data.resolve(path), path.equals("fixed") ? 0400 : 0);
            }
            volume.trackedCopy.restore(volume.packs, volume.capture());
            volume.tracked.distrustEvents();
            assertFalse(volume.tracked.mayHaveChanged(volume.writers));
            assertFalse(volume.trackedCopy.mayHaveChanged(volume.writers));
            assertEquals(volume.base.get(), volume.capture(volume.trackedCopy));
            for (Path top : round == 0 ? List.of(volume.data) : List.of(volume.data, volume.copy)) {
                for (String path : paths.reversed()) {
                    Trees.setMode(top.resolve(path), 0700);
                }
            }
        }
        Trees.assertSame(Trees.describe(volume.data), volume.copy);
    }

    static void store(Path shared) throws IOException {
        VolumeFixture volume = filled(shared);
        new ObjectMapper().writeValue(shared.resolve("stored").toFile(),
                new Stored(volume.capture(), volume.packs.packs, shell(volume.data, DESCRIBE)));
        assertFalse(Files.isReadable(volume.data));
        assertEquals(14, volume.tracked.measureBytes());
    }

    static void restore(Path shared) throws IOException {
        VolumeFixture volume = empty(shared);
        Stored stored = fetch(shared, volume);
        assertEquals(stored.description(), shell(volume.copy, DESCRIBE));
        volume.base = Optional.of(stored.root());
        assertEquals(stored.root(), volume.capture(volume.trackedCopy));
        shell(volume.copy, "umask 077; mkdir -p " + "deep/".repeat(40) + "; chown -R 7:7 deep");
        volume.close();
        assertFalse(Files.exists(volume.copy));
    }

    static void refuse(Path shared) throws IOException {
        VolumeFixture volume = empty(shared);
        assertTrue(assertThrows(IOException.class, () -> fetch(shared, volume)).getMessage().contains("--add-subuids"));
        assertEquals(List.of(volume.copy), Trees.all(volume.copy));
    }

    static void change(Path shared) throws Exception {
        VolumeFixture volume = filled(shared);
        assertRoundTrip(volume);
        for (String change : List.of("chown 5 twin", "chgrp 6 .", "chown -h 7 base/1/link", "chown 8 tool; chmod 4700 tool",
                "echo more >> tool", "cp -a base/1 base/2; ln base/2/table base/2/twin", "mv base/2 shared; rm base/pipe",
                "mkfifo base/1/pipe; ln -s a base/1/b", "cp --attributes-only --preserve=xattr twin tool",
                "find . ! -type l -exec /usr/bin/python3 -ISc 'import os, sys; [os.removexattr(path, name) for path in"
                        + " sys.argv[1:] for name in os.listxattr(path) if \"_acl_\" in name]' {} +",
                "chown -hR 0:0 .", "chown -hR 1000:1000 .")) {
            assertFalse(volume.tracked.mayHaveChanged(volume.writers), change);
            shell(volume.data, change);
            assertTrue(volume.tracked.mayHaveChanged(volume.writers), change);
            assertRoundTrip(volume);
            assertEquals(!change.contains(" 0:0"), volume.reader().hasOwners());
        }
        storeThroughMapping(volume);
        killBrokerDuringCall(volume);
    }

    private static void storeThroughMapping(VolumeFixture volume) throws IOException {
        Process program = new ProcessBuilder(NodeWithIds.command(volume.data, "PATH=/usr/bin; " + MAPPER)).start();
        volume.writers.pids = Set.of(program.pid());
        for (int letter = 'a'; letter <= 'c'; letter++) {
            program.getOutputStream().write(letter);
            program.getOutputStream().flush();
            assertEquals(letter, program.getInputStream().read());
            assertTrue(volume.tracked.mayHaveChanged(volume.writers));
            assertRoundTrip(volume);
        }
        OpenFiles open = OpenFiles.of(volume.writers.pids);
        assertTrue(open.isComplete());
        assertTrue(open.held().contains(Long.parseLong(shell(volume.data, "stat -c %i log").strip())));
    }

    /** A stopped broker answers nothing, and is killed when the capture waits for it. */
    private static void killBrokerDuringCall(VolumeFixture volume) throws IOException {
        ProcessHandle broker = ProcessHandle.current().children()
                .filter(child -> child.info().command().orElse("").endsWith("/java")).findAny().orElseThrow();
        Thread capture = Thread.currentThread();
        volume.writers.beforePause = () -> {
            volume.writers.beforePause = () -> {};
            shell(volume.data, "echo late > base/1/late; kill -STOP " + broker.pid());
            Thread.ofPlatform().daemon().start(() -> {
                while (!capture.getStackTrace()[0].getMethodName().equals("recvmsg")) {
                    Thread.onSpinWait();
                }
                broker.destroyForcibly();
            });
        };
        assertThrows(IOException.class, volume::capture);
        assertRoundTrip(volume);
    }

    private static void assertRoundTrip(VolumeFixture volume) throws IOException {
        volume.trackedCopy.restore(volume.packs, volume.capture());
        assertEquals(shell(volume.data, DESCRIBE), shell(volume.copy, DESCRIBE));
    }

    private static Stored fetch(Path shared, VolumeFixture volume) throws IOException {
        Stored stored = new ObjectMapper().readValue(shared.resolve("stored").toFile(), Stored.class);
        volume.packs.packs.putAll(stored.packs());
        volume.trackedCopy.restore(volume.packs, stored.root());
        return stored;
    }

    private static VolumeFixture empty(Path shared) throws IOException {
        VolumeFixture volume = new VolumeFixture() {};
        volume.temp = Files.createTempDirectory(shared, "node");
        volume.open();
        return volume;
    }

    private static VolumeFixture filled(Path shared) throws IOException {
        VolumeFixture volume = empty(shared);
        new VolumeOwners(volume.temp.resolve("ids")).allowImageIds();
        volume.reopen(VolumeFixture.SMALL);
        shell(volume.data, "chmod 700 .; " + TREE + ATTRIBUTES);
        return volume;
    }
}
