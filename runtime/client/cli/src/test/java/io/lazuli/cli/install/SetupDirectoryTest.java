package io.lazuli.cli.install;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.api.fleet.AuthorityApi;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.kernel.files.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SetupDirectoryTest {
    private static final SetupState STATE = new SetupState(SetupState.Phase.STAGED, false, "pin",
            new NodeSpec("node-2", "127.0.0.2", "", 0, NodeSpec.ALL_DUTIES, ""), List.of());
    private static final Map<String, String> FILES =
            Map.of("node.conf", "new", "jvm.options", "new", "environment", "new", "cloud/master.key", "new");
    private static final List<String> OF_PACKAGE = List.of("node.conf", "jvm.options", "environment", "tls.conf", "master.key");

    @TempDir
    private Path work;
    private NodeLayout layout;
    private SetupDirectory setup;

    @BeforeEach
    void installPackage() throws IOException {
        layout = NodeLayout.below(work);
        setup = new SetupDirectory(layout);
        Files.createDirectories(layout.data());
        for (String name : OF_PACKAGE) {
            Files.writeString(layout.home().resolve(name), "packaged");
        }
        Files.copy(layout.conf(), Files.createDirectory(work.resolve("conf")).resolve("node.conf"));
    }

    @AfterEach
    void unlock() throws IOException {
        setup.close();
    }

    @Test
    void aRepeatedJoinHasTheSameKeyAlsoAfterAFailedInit() throws IOException {
        setup.saveKeys(new AuthorityApi.AuthorityKeys("a", "b", "c", "d"));
        KeyPair first = JoinCommand.keys(setup);
        KeyPair second = JoinCommand.keys(setup);
        assertEquals(first.getPublic(), second.getPublic());
        assertArrayEquals(first.getPrivate().getEncoded(), second.getPrivate().getEncoded());
    }

    @Test
    void anInterruptedTakeoverGoesOnAndCanBeUndone() throws IOException {
        setup.stage(STATE, FILES);
        setup.activate();
        Files.move(layout.conf(), layout.setup().resolve("staged/node.conf"));
        assertFalse(setup.isActive());
        setup.activate();
        assertEquals(Optional.of(STATE), setup.state());
        for (String name : FILES.keySet()) {
            assertEquals("new", Files.readString(layout.home().resolve(name)));
        }
        Files.createSymbolicLink(layout.data().resolve("link"), work.resolve("conf"));

        setup.deleteNode();
        undo();
        assertEquals(OF_PACKAGE.size(), DurableFiles.list(layout.home()).size());
        assertTrue(Files.exists(work.resolve("conf/node.conf")));
    }

    @Test
    void undoingAFailedJoinSparesANodeThatWasStartedByHandMeanwhile() throws IOException {
        setup.stage(STATE, FILES);
        Path data = Files.createFile(layout.data().resolve("node.id"));
        undo();
        assertTrue(Files.exists(data));
    }

    @ParameterizedTest
    @ValueSource(strings = {"data/node.id", "node.conf.data-dir", "node.conf"})
    void onlyAFreshPackageIsTakenOver(String changed) throws IOException {
        Files.createDirectory(layout.data().resolve("lost+found"));
        MachineCheck.requireNoNode(layout, work);
        Files.writeString(layout.home().resolve(changed), "other");
        assertThrows(CliException.class, () -> MachineCheck.requireNoNode(layout, work));
    }

    private void undo() throws IOException {
        setup.deleteNode();
        setup.dissolve();
        for (String name : OF_PACKAGE) {
            assertEquals("packaged", Files.readString(layout.home().resolve(name)));
        }
    }
}
