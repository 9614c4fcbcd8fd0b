package io.lazuli.cli.local;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.cli.terminal.CliException;
import io.lazuli.kernel.files.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The files that {@code lazuli secure} writes, as later starts read them. */
class LocalSecurityTest {

    @TempDir
    Path root;

    @Test
    void aKeyThatWasKeptIsReplacedLaterAndAFurtherNodeGetsAllSettings() {
        NodeConf first = secure(true);
        assertTrue(first.secured().checks() && first.adminToken().isPresent() && first.tls().betweenNodes());
        assertEquals(Optional.empty(), first.secured().accountKey());

        NodeConf second = secure(false);
        assertEquals(first.adminToken(), second.adminToken());
        assertTrue(second.secured().accountKey().isPresent());

        cloud().add(2, PortPlan.ports(2, 0), 2);
        assertEquals(second.secured(), cloud().nodes().getLast().conf().secured());
        assertEquals(List.of(), new LocalSecurity(false).losses(cloud().nodes()));
    }

    @Test
    void aCloudThatHasLostItsTlsFileDoesNotStartOpenAndGetsItsSecretsBack() throws IOException {
        NodeConf before = secure(false);
        LocalSecurity.requireIntact(cloud());
        Files.delete(root.resolve("tls.conf"));
        assertTrue(assertThrows(CliException.class, () -> LocalSecurity.requireIntact(cloud())).getMessage()
                .contains("run 'lazuli secure'"));

        NodeConf after = secure(false);
        assertEquals(List.of(before.adminToken(), before.secured()), List.of(after.adminToken(), after.secured()));
        LocalSecurity.requireIntact(cloud());
    }

    @Test
    void aNewCloudInheritsNothingOfOneWhoseNodesWereDeleted() throws IOException {
        secure(false);
        DurableFiles.deleteTree(root.resolve("node-1"));
        LocalTls.UNCHANGED.configure(cloud(), List.of(), false);
        LocalSecurity.requireIntact(cloud());
        assertFalse(LocalSecurity.wasAppliedTo(cloud()));
    }

    private NodeConf secure(boolean keepsPublicKey) {
        new LocalTls(Optional.of(true), Optional.empty()).configure(cloud(), cloud().nodes(), false);
        new LocalSecurity(keepsPublicKey).configure(cloud());
        if (cloud().nodes().isEmpty()) {
            cloud().add(1, PortPlan.ports(1, 0), 1);
        }
        return cloud().nodes().getFirst().conf();
    }

    private CloudDirectory cloud() {
        return new CloudDirectory(root);
    }
}
