package io.lazuli.cli.local;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.cli.terminal.CliException;
import io.lazuli.kernel.files.DataDirectory;
import io.lazuli.net.certificate.CaDirectory;
import io.lazuli.net.certificate.Issuer;
import io.lazuli.net.certificate.Pem;
import io.lazuli.net.tls.TlsMode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The files that {@code lazuli up} writes before it starts nodes. */
class LocalTlsTest {

    @TempDir
    Path root;

    @Test
    void aNewCloudHasAConstrainedCaAndHttpsBesideHttp() throws IOException {
        NodeConf.Tls tls = up(LocalTls.UNCHANGED);
        assertEquals(Set.of(TlsMode.OPTIONAL), Set.copyOf(tls.modes().values()));
        assertFalse(tls.betweenNodes());
        CaDirectory ca = new CloudDirectory(root).certificates();
        assertEquals(Issuer.THIS_MACHINE, ca.issuer().permitted());
        assertEquals(ca.authorities(), Pem.certificatesOf(tls.ca().orElseThrow()));
        assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(ca.root().resolve("issuer.pem"))));
    }

    @Test
    void aCloudOfAnEarlierReleaseStaysPlainUntilItsOwnerAsks() throws IOException {
        Files.writeString(Files.createDirectory(root.resolve("node-1")).resolve("node.conf"), "lazuli.node.id = node-1");
        assertEquals(Set.of(TlsMode.OFF), Set.copyOf(up(LocalTls.UNCHANGED).modes().values()));
        assertFalse(new CloudDirectory(root).certificates().exists());

        assertTrue(up(new LocalTls(Optional.of(true), Optional.empty())).betweenNodes());
        NodeConf.Tls required = up(new LocalTls(Optional.empty(), Optional.of(TlsMode.REQUIRED)));
        assertTrue(required.betweenNodes() && Files.exists(required.ca().orElseThrow()));
        assertEquals(required, up(LocalTls.UNCHANGED));
        assertEquals(Set.of(TlsMode.REQUIRED), Set.copyOf(required.modes().values()));
    }

    @Test
    void aCaForProductionIsNotHandedToTheNodesOfThisMachine() throws IOException {
        new CloudDirectory(root).certificates().create(List.of(), Instant.now());
        assertTrue(assertThrows(CliException.class, () -> up(LocalTls.UNCHANGED)).getMessage().contains("has not made"));
    }

    @Test
    void aCloudWithOwnNetworksHasSeveralNodesOnlyWithTls() throws IOException {
        CloudDirectory cloud = new CloudDirectory(root);
        up(LocalTls.UNCHANGED);
        LocalTls.UNCHANGED.requireForNetworks(cloud.nodes(), 3);
        Files.createFile(root.resolve("node-1").resolve(DataDirectory.NETWORKS_FILE));
        LocalTls.UNCHANGED.requireForNetworks(cloud.nodes(), 1);
        assertTrue(assertThrows(CliException.class, () -> LocalTls.UNCHANGED.requireForNetworks(cloud.nodes(), 3))
                .getMessage().contains("'lazuli up --tls --nodes 3'"));

        LocalTls on = new LocalTls(Optional.of(true), Optional.empty());
        on.requireForNetworks(cloud.nodes(), 3);
        up(on);
        cloud.add(2, PortPlan.ports(2, 0), 2);
        LocalTls off = new LocalTls(Optional.of(false), Optional.empty());
        assertThrows(CliException.class, () -> off.requireForNetworks(cloud.nodes(), 2));
    }

    private NodeConf.Tls up(LocalTls wanted) {
        CloudDirectory cloud = new CloudDirectory(root);
        wanted.configure(cloud, cloud.nodes(), false);
        if (cloud.nodes().isEmpty()) {
            cloud.add(1, PortPlan.ports(1, 0), 1);
        }
        assertEquals(List.of(), LocalTls.provide(cloud, cloud.nodes(), true));
        return cloud.nodes().getFirst().conf().tls();
    }
}
