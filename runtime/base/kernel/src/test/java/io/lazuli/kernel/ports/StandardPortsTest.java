package io.lazuli.kernel.ports;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.typesafe.config.ConfigFactory;
import io.lazuli.kernel.SettingsException;
import io.lazuli.testsupport.TestSeed;
import java.net.InetAddress;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class StandardPortsTest {

    private static final String CLOUD = """
            lazuli.cloud { standard-ports = true, domain = "Example.org" }
            lazuli.identity.url = "https://Login.example.org:10090"
            lazuli.webdav.url = "https://10.0.0.1:10091"
            lazuli.admin.console-origins = ["https://console.example.org:10081"]
            lazuli.admin.public-urls.queue = "https://queues.example.com"
            lazuli.http.custom-domains { "www.example.com" = shop.web }
            """;

    @ParameterizedTest
    @CsvSource({"login.example.org, identity", "console.example.org, admin", "queues.example.com, queue", "www.example.com, blob",
        "shop.blob.example.org, blob", "shop-secondary.table.example.org, table", "shop.z1.web.example.org, blob",
        "shop.example.org,", "blob.example.org,", "shop.blob.other-example.org,", "a.shop.blob.example.org,", "10.0.0.1,"})
    void aHostNameChoosesItsService(String host, String port) {
        assertEquals(Optional.ofNullable(port), of(CLOUD).orElseThrow().ownerOf(host).map(Port::name));
    }

    @Test
    void theConsoleIsServedOnlyIfTheOwnerAllowsIt() {
        assertEquals(Set.of("login.example.org", "queues.example.com", "www.example.com"), of(CLOUD).orElseThrow().servedHosts());
        assertEquals(Optional.of(PortTable.ADMIN),
                of(CLOUD + "lazuli.cloud.public-console = true").orElseThrow().serviceOf("console.example.org"));
    }

    @Test
    void aVirtualAddressNeedsThePorts() {
        assertEquals(Optional.empty(), of(""));
        assertThrows(SettingsException.class, () -> of("lazuli.cloud.virtual-ip = \"192.0.2.10\""));
    }

    @ParameterizedTest
    @ValueSource(strings = {"127.0.0.1", "0.0.0.0", "224.0.0.18", "255.255.255.255", "169.254.1.1", "192.0.2.010",
        "192.0.2.10/24", "2001:db8::1", "::ffff:192.0.2.10", "example.org", "192.0.2", "192.0.2.256"})
    void whatNoMachineCanHoldIsNoVirtualAddress(String text) {
        assertEquals(Optional.empty(), StandardPorts.virtualIp(text));
    }

    @Test
    void anAcceptedAddressIsExactlyItsText() {
        Random random = new Random(TestSeed.get());
        String letters = "0123456789.. ;$\n";
        for (int round = 0; round < 2_000; round++) {
            String valid = "10." + random.nextInt(256) + "." + random.nextInt(256) + "." + random.nextInt(256);
            String changed = new StringBuilder(valid)
                    .insert(random.nextInt(valid.length() + 1), letters.charAt(random.nextInt(letters.length()))).toString();

            assertEquals(Optional.of(valid), StandardPorts.virtualIp(valid).map(InetAddress::getHostAddress));
            StandardPorts.virtualIp(changed).ifPresent(address -> assertEquals(changed, address.getHostAddress()));
        }
    }

    private static Optional<StandardPorts> of(String settings) {
        return StandardPorts.of(ConfigFactory.parseString(settings));
    }
}
