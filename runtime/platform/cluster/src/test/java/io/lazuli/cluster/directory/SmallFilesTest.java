package io.lazuli.cluster.directory;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.kernel.HostPort;
import io.lazuli.kernel.NodeId;
import io.lazuli.kernel.TimeMemory;
import io.lazuli.kernel.files.MembersFile;
import io.lazuli.kernel.files.MirroredFile;
import io.lazuli.kernel.files.VoterName;
import io.lazuli.service.NodeStartException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The small files of a node's directory outside the store: deleted, zeroed, cut at each length, and with one bit of each byte
 * changed.
 */
class SmallFilesTest {

    private static final String CLOUD = "lazuli-recovered-0a1b2c3d";
    private static final List<HostPort> MEMBERS = List.of(HostPort.parse("10.0.0.1:25520"), HostPort.parse("10.0.0.2:25520"));
    private static final TimeMemory TIME = new TimeMemory(5_000, 1_800_000_000_000L, List.of(new TimeMemory.Jump(7, 9)));
    private static final VoterName VOTER = new VoterName("10.0.0.1:26000", "10.1.0.1:26000");

    @TempDir
    private Path root;
    private NodeId id;

    private interface Check {
        void run() throws IOException;
    }

    @BeforeEach
    void runOnce() throws IOException {
        Files.writeString(root.resolve("cloud-name"), CLOUD + "\n");
        id = start(Optional.empty());
        Files.createDirectory(root.resolve("store"));
        try (NodeDirectory directory = NodeDirectory.open(root, Optional.empty())) {
            directory.remember(MEMBERS);
            directory.remember(TIME);
            directory.remember(VOTER);
        }
    }

    @Test
    void identityLevelAndCloudNameOutliveAnyDamageOfTheFileOrOfItsCopy() throws IOException {
        for (String name : List.of("node.id", "format-level", "cloud-name")) {
            Path file = root.resolve(name);
            String text = Files.readString(file).strip();
            for (Path damaged : List.of(file, MirroredFile.copyOf(file))) {
                afterEachDamage(damaged, () -> {
                    assertEquals(id, start(Optional.empty()));
                    assertTrue(MirroredFile.read(file).holds(text), damaged.toString());
                });
            }
        }
    }

    @Test
    void withoutACopyTheRefusalNamesTheFileAndTheWayOut() throws IOException {
        for (String name : List.of("node.id", "format-level", "cloud-name")) {
            Path file = root.resolve(name);
            byte[] sound = Files.readAllBytes(file);
            for (byte[] damage : List.of(new byte[0], new byte[sound.length], new byte[] {(byte) 0xff, '\n'})) {
                Files.deleteIfExists(MirroredFile.copyOf(file));
                Files.write(file, damage);
                String message = assertThrows(NodeStartException.class, () -> start(Optional.empty())).getMessage();
                assertTrue(message.startsWith(file + " is damaged") && message.matches(".*(delete|write) .*"), message);
            }
            Files.write(file, sound);
        }
    }

    @Test
    void aConfiguredIdMendsTheFileAndAnOwnerMayChangeBoth() throws IOException {
        Path file = root.resolve("node.id");
        Files.delete(MirroredFile.copyOf(file));
        Files.write(file, new byte[9]);
        assertEquals(id, start(Optional.of(id)));
        Files.writeString(file, "renamed\n");
        assertEquals("renamed", start(Optional.of(new NodeId("renamed"))).value());
        assertEquals("renamed", start(Optional.empty()).value());
    }

    @Test
    void damagedMembersAreMadeAgainFromTheirSoundLines() throws IOException {
        afterEachDamage(root.resolve("members"), () -> {
            start(Optional.empty());
            MembersFile mended = MembersFile.read(root);
            assertFalse(mended.damaged());
            mended.addresses().forEach(HostPort::parse);
        });
        Files.writeString(root.resolve("members"), "10.0.0.1:25520\n10.0.0.2:255");
        start(Optional.empty());
        assertEquals("10.0.0.1:25520\n", Files.readString(root.resolve("members")));
    }

    @Test
    void damagedMembersAreNoReasonToFoundACloud() throws IOException {
        Files.write(root.resolve("members"), new byte[30]);
        try (NodeDirectory directory = NodeDirectory.open(root, Optional.empty())) {
            String message = assertThrows(NodeStartException.class, () -> directory.mendMembers(true)).getMessage();
            assertTrue(message.contains(root.resolve("members").toString()) && message.contains("--join"), message);
        }
        assertTrue(MembersFile.read(root).damaged());
    }

    @Test
    void aDamagedClockOrVoterNameIsNeverBelieved() throws IOException {
        try (NodeDirectory directory = NodeDirectory.open(root, Optional.empty())) {
            assertEquals(Optional.of(TIME), directory.time());
            assertEquals(Optional.of(VOTER), directory.voterName());
            afterEachDamage(root.resolve("clock"), () -> assertEquals(TIME, directory.time().orElse(TIME)));
            afterEachDamage(root.resolve(VoterName.FILE), () -> assertEquals(VOTER, directory.voterName().orElse(VOTER)));
            Files.writeString(root.resolve("clock"), TIME.text());
            assertEquals(Optional.of(TIME), directory.time(), "older versions write no checksum");
        }
    }

    /** The steps of a node's start that read these files. */
    private NodeId start(Optional<NodeId> configured) {
        try (NodeDirectory directory = NodeDirectory.open(root, configured)) {
            directory.requireCloud(CLOUD);
            directory.mendMembers(false);
            NodeFormats.learn(root);
            return directory.id();
        }
    }

    private static void afterEachDamage(Path file, Check check) throws IOException {
        byte[] sound = Files.readAllBytes(file);
        List<byte[]> damages = new ArrayList<>(List.of(new byte[sound.length]));
        for (int at = 0; at < sound.length; at++) {
            damages.add(Arrays.copyOf(sound, at));
            byte[] changed = sound.clone();
            changed[at] = (byte) (changed[at] ^ 1 << at % Byte.SIZE);
            damages.add(changed);
        }
        for (byte[] damage : damages) {
            Files.write(file, damage);
            check.run();
        }
        Files.delete(file);
        check.run();
    }
}
