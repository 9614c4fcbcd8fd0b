package io.lazuli.service;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.typesafe.config.ConfigFactory;
import io.lazuli.api.PublicAddresses;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class CloudAddressesTest {

    @Test
    void aCloudWithoutStandardPortsHasNone() {
        assertEquals(PublicAddresses.NONE, of("cloud.standard-ports = false, admin.public-urls.blob = \"https://b.test\""));
    }

    @Test
    void storageHasNoPortAndAConfiguredUrlGoesFirst() {
        PublicAddresses addresses = of("admin.public-urls { blob = \"\", table = \"https://tables.test/\" }");
        assertEquals(Optional.of("https://shop.blob.example.org"), addresses.ofAccount("blob", "shop"));
        assertEquals(Optional.of("https://shop.web.example.org"), addresses.ofAccount("web", "shop"));
        assertEquals(Optional.of("https://tables.test/shop"), addresses.ofAccount("table", "shop"));
    }

    @Test
    void storageWithoutTlsOrDomainIsNotAtPort443() {
        assertEquals(PublicAddresses.NONE, of("tls.storage = off"));
        assertEquals(PublicAddresses.NONE, of("cloud.domain = \"\""));
    }

    @Test
    void databasesAndWorkflowsKeepTheirPortsAtTheVirtualAddress() {
        assertEquals(Map.of("database", "postgresql://edge.example.org:10032", "workflow", "https://edge.example.org:10003"),
                of("tls.storage = off, cloud.virtual-ip = \"192.0.2.10\"").urls());
    }

    private static PublicAddresses of(String settings) {
        return CloudAddresses.of(ConfigFactory.parseString("""
                lazuli { cloud { standard-ports = true, domain = example.org }, tls.clients = required, ports.queue = 10001 }
                lazuli { %s }""".formatted(settings)));
    }
}
