package io.lazuli.cli.install;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.api.image.SandboxTrial;
import io.lazuli.cli.diagnosis.NodeTrial;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SandboxSetupTest {

    @TempDir
    private Path root;
    private AppArmorProfile profile;
    private Path file;

    @BeforeEach
    void makeAMachineWithAppArmor3() throws IOException {
        Files.copy(Path.of("../../dist/debian/lazuli.apparmor"),
                Files.createDirectory(root.resolve("conf")).resolve("lazuli.apparmor"));
        Files.createFile(Files.createDirectory(root.resolve("abi")).resolve("3.0"));
        profile = new AppArmorProfile(root, root.resolve("inactive"));
        file = root.resolve("lazuli");
    }

    @Test
    void onlyAppArmor4GetsTheProfileAndLeaveRemovesIt() throws IOException {
        assertEquals(Optional.empty(), profile.install(root));
        assertFalse(Files.exists(file));
        Files.createFile(root.resolve("abi/4.0"));
        assertEquals(Optional.empty(), profile.install(root));
        assertTrue(Files.readString(file).contains("userns,"));
        profile.remove();
        assertFalse(Files.exists(file));
    }

    @Test
    void theProfileOfAPersonIsNeverTouched() throws IOException {
        Files.createFile(root.resolve("abi/4.0"));
        Files.writeString(file, "mine");
        assertEquals(Optional.empty(), profile.install(root));
        profile.remove();
        assertEquals("mine", Files.readString(file));
    }

    @Test
    void aFailedTrialIsAWarningUnlessItsProgramsAreKnownToLack() {
        NodeTrial trial = new NodeTrial("node-1", List.of(new SandboxTrial.Failure(SandboxTrial.NETWORK, "nft is missing"),
                new SandboxTrial.Failure(SandboxTrial.LAYER, "AppArmor confines")), "");
        assertEquals(List.of("this machine cannot unpack the layers of images: AppArmor confines"),
                MachineCheck.warnings(trial, Set.of(SandboxTrial.NETWORK)));
        NodeTrial silent = new NodeTrial("node-1", List.of(), "timed out");
        assertTrue(MachineCheck.warnings(silent, Set.of()).getFirst().contains("timed out"));
    }
}
