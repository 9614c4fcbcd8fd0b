package io.lazuli.cli.install;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.kernel.files.SettingsFile;
import io.lazuli.kernel.ports.StandardPorts;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

class EdgeRequestTest {

    private static final NodeSpec NODE = new NodeSpec("node-1", "192.0.2.1", "", 100, NodeSpec.ALL_DUTIES, "");

    @Test
    void aNewCloudNamesNoPortExceptThatOfItsPrivateConsole() {
        Config settings = settingsOf(Optional.of(request("--acme", "ops@example.org", "--virtual-ip", " 192.0.2.10")));

        assertEquals("https://login.example.org", settings.getString("lazuli.identity.url"));
        assertEquals("https://webdav.example.org", settings.getString("lazuli.webdav.url"));
        assertEquals(List.of("https://console.example.org:10180"), settings.getStringList(EdgeRequest.CONSOLE_ORIGINS));
        assertEquals("https://acme-v02.api.letsencrypt.org/directory", settings.getString(EdgeRequest.ACME_DIRECTORY));
        assertEquals("required", settings.getString("lazuli.tls.gateway"));
        assertEquals(StandardPorts.virtualIp("192.0.2.10"), StandardPorts.of(settings).orElseThrow().virtualIp());
    }

    @Test
    void aReleasedCloudKeepsItsIssuerAndItsConsoleOriginAndNeedsNoSecondChange() {
        Config released = settingsOf(Optional.empty());
        EdgeRequest request = request("--public-console");

        Map<String, Object> changes = request.changes(released);

        assertEquals(Optional.empty(), StandardPorts.of(released));
        assertEquals(Map.of(StandardPorts.ENABLED, "true", StandardPorts.PUBLIC_CONSOLE, "true",
                "lazuli.webdav.url", "https://webdav.example.org",
                EdgeRequest.CONSOLE_ORIGINS, List.of("https://console.example.org", "https://console.example.org:10180")),
                changes);
        assertEquals(Map.of(), request.changes(ConfigFactory.parseMap(changes).withFallback(released)));
    }

    @Test
    void aChosenAcmeServerStaysUnlessAnotherIsNamed() {
        Config present = settingsOf(Optional.of(request("--acme", "a@example.org", "--acme-directory", "https://127.0.0.1/dir")));

        assertEquals(Set.of("lazuli.tls.acme.contact"), request("--acme", "b@example.org").changes(present).keySet());
    }

    @ParameterizedTest
    @CsvSource({"--acme=ops, one mail address", "--acme-directory=https://127.0.0.1/dir, needs --acme MAIL",
        "--acme-ca=ca.pem, needs --acme-directory", "--virtual-ip=192.0.2.10/24, one IPv4 address"})
    void aWrongOptionIsRefusedWithItsCause(String option, String cause) {
        String message = assertThrows(CliException.class, () -> request(option)).getMessage();

        assertTrue(message.contains(cause), message);
    }

    @Test
    void theVirtualAddressServesAllPortsForClientsAndNoneBetweenNodes() {
        EdgeMachine machine = EdgeMachine.of(NODE, StandardPorts.virtualIp("192.0.2.10"));

        assertEquals(10_189, machine.ingressPort());
        assertEquals(List.of(10_100, 10_101, 10_102, 10_103, 10_132, 10_133, 10_180, 10_188, 10_190, 10_191),
                machine.clientPorts());
        assertEquals(List.of(25_620, 26_100, 26_150, 26_151, 26_152), machine.nodePorts());
    }

    private static EdgeRequest request(String... arguments) {
        return CommandLine.populateCommand(new EdgeOptions(), arguments).request();
    }

    private static Config settingsOf(Optional<EdgeRequest> edge) {
        return SettingsFile.parse(new NewCloud("example.org", NODE, edge).secrets(Instant.EPOCH, new SecureRandom()).admission()
                .settings()).orElseThrow().toConfig();
    }
}
