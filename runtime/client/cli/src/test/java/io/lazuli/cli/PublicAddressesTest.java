package io.lazuli.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.api.ApiJson;
import io.lazuli.api.PublicAddresses;
import io.lazuli.api.fabric.Deployment;
import io.lazuli.cli.deployment.PortsText;
import io.lazuli.cli.local.ConnectionString;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PublicAddressesTest {

    @Test
    void aConnectionStringNamesANodeOnlyForServicesWithoutAPublicAddress() {
        PublicAddresses addresses = new PublicAddresses(Map.of("blob", "https://{account}.blob.example.org"));
        assertEquals("DefaultEndpointsProtocol=https;AccountName=shop;AccountKey=k;BlobEndpoint=https://shop.blob.example.org;"
                + "QueueEndpoint=https://node:10001/shop;", ConnectionString.of("shop", "k", "https://node:10001",
                        Optional.empty(), Optional.of("https://node:10000"), addresses));
    }

    @Test
    void aPublicPortHasTheNameOfTheVirtualAddressOrOfItsCertificate() {
        Deployment shop = ApiJson.read("""
                {"name": "shop", "roles": [{"name": "web", "ports": [
                  {"name": "a", "privateAddress": "w:1", "publicPort": 2222, "publicHost": "edge.test"},
                  {"name": "b", "privateAddress": "w:2", "publicPort": 8883, "publicHost": "edge.test", "tlsHost": "shop.test"}
                ]}]}""".getBytes(StandardCharsets.UTF_8), Deployment.class);
        assertEquals(List.of("web: w:1 (a, public at edge.test:2222)", "web: w:2 (b, public at shop.test:8883, with TLS)"),
                PortsText.of(shop));
    }
}
