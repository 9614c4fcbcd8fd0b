package io.lazuli.cli.local;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.cli.terminal.CliException;
import io.lazuli.kernel.files.MasterKey;
import io.lazuli.kernel.files.MasterKeyFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LocalKeysTest {

    private CloudDirectory cloud;
    private LocalKeys keys;

    @BeforeEach
    void addTwoNodes(@TempDir Path root) {
        cloud = new CloudDirectory(root);
        keys = new LocalKeys(cloud);
        add(1);
        add(2);
    }

    @Test
    void aNewCloudGetsAKeyAndAnAddedNodeTheSame() throws IOException {
        assertEquals(List.of(), keys.provide());
        List<MasterKey> first = read(1);
        markAsRun(1);
        add(3);
        assertEquals(List.of(), keys.provide());
        assertEquals(1, first.size());
        assertEquals(List.of(first, first, first), List.of(read(1), read(2), read(3)));
    }

    @Test
    void aCloudThatHasRunGetsAKeyOnlyOnRequest() throws IOException {
        markAsRun(1);
        keys.provide();
        assertTrue(keys.isEmpty());
        assertEquals(keys.create(), read(2).getLast().id());
        assertThrows(CliException.class, keys::create);
    }

    @Test
    void aDamagedFileIsReplacedByAnotherNodes() throws IOException {
        keys.provide();
        markAsRun(1);
        Files.writeString(file(1), "\0\0");
        assertEquals(1, keys.provide().size());
        assertEquals(read(2), read(1));
    }

    @Test
    void anInterruptedChangeGoesOnWithItsKey() throws IOException {
        keys.provide();
        List<MasterKey> before = read(1);
        String next = keys.add(before.getLast().id());
        MasterKeyFile.write(file(1), before);
        assertEquals(next, keys.add(before.getLast().id()));
        assertEquals(read(2), read(1));
        assertNotEquals(next, keys.add(next));
        assertEquals(3, read(1).size());
    }

    private void add(int number) {
        cloud.add(number, PortPlan.ports(number, 0), 3);
    }

    private void markAsRun(int number) throws IOException {
        Files.writeString(file(number).resolveSibling("node.id"), "node-" + number);
    }

    private Path file(int number) {
        return cloud.root().resolve("node-" + number).resolve(MasterKeyFile.NAME);
    }

    private List<MasterKey> read(int number) throws IOException {
        return MasterKeyFile.read(file(number));
    }
}
