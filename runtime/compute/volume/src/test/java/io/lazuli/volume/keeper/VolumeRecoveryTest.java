package io.lazuli.volume.keeper;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.lazuli.fabric.volume.Snapshot;
import io.lazuli.fabric.volume.SnapshotRoot;
import io.lazuli.fabric.volume.Volume;
import io.lazuli.fabric.volume.VolumeHistory;
import io.lazuli.fabric.volume.VolumeHome;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.role.VolumeMount;
import io.lazuli.volume.keeper.DirectoryStatus.Kind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(OS.LINUX)
class VolumeRecoveryTest {

    private static final String NODE = "node-1";
    private static final Volume HELD = Volume.create(new UUID(1, 2), InstanceKey.parse("wiki/web/0"),
                    new VolumeMount("data", "data", 100), new Volume.Owner("red", 1, 1, 1), 0)
            .withHome(VolumeHome.NONE.claimedBy("node-3", "holder")).withHistory(VolumeHistory.NONE.withSequence(5))
            .append(Snapshot.of(0, Snapshot.Cause.STOP, new SnapshotRoot("known", 1, 1), "", ""));

    @TempDir
    private Path root;

    @Test
    void theNewNodeGetsTheDirectoryOfTheHolder() throws IOException {
        assertEquals("", recover(HELD, Kind.OWN, oldNode("former", 5), oldNode("holder", 5)).history().damage());
        assertEquals("holder", Files.readString(directoryOn(NODE).data().resolve("file")));
    }

    @Test
    void anOldCopyOfTheDirectoryIsNotUsed() throws IOException {
        recover(HELD, Kind.LOST, oldNode("holder", 4));
    }

    @Test
    void aDirectoryThatIsAheadOfItsRecordIsStoredAgain() throws IOException {
        assertFalse(recover(HELD, Kind.OWN, oldNode("holder", 9)).history().damage().isEmpty());
        assertEquals(Marker.State.DIRTY, directoryOn(NODE).state());
    }

    @Test
    void aVolumeWhoseClaimWasForgottenWaitsForAPerson() throws IOException {
        recover(HELD.withHome(HELD.home().released()), Kind.LOST, oldNode("holder", 5), oldNode("later", 9));
        assertEquals("later", Files.readString(directoryOn(NODE).data().resolve("file")));
    }

    private Volume recover(Volume volume, Kind expected, Path... oldNodes) throws IOException {
        Volume recovered = new VolumeRecovery(List.of(oldNodes), NODE, Optional.of(root.resolve(NODE))).recover(volume, false);
        assertEquals(expected, directoryOn(NODE).statusFor(recovered, NODE).kind());
        assertEquals(expected == Kind.OWN, recovered.home().lost().isEmpty());
        return recovered;
    }

    private Path oldNode(String token, long sequence) throws IOException {
        directoryOn(token).mark(new Marker(HELD.fullName(), token, sequence, Marker.State.CLEAN, "at " + sequence));
        Files.writeString(directoryOn(token).data().resolve("file"), token);
        return root.resolve(token);
    }

    private LocalVolume directoryOn(String node) {
        return new LocalVolume(root.resolve(Path.of(node, VolumeRecovery.DIRECTORY, HELD.id())));
    }
}
