package io.lazuli.gateway.service;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.gateway.GatewayLocation;
import io.lazuli.kernel.ports.PortTable;
import io.lazuli.kernel.ports.StandardPorts;
import io.lazuli.net.tls.TlsMode;
import io.lazuli.spec.role.Route;
import io.lazuli.spec.web.WebRoleInfo;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RoleUrlsTest {

    private static final WebRoleInfo SHOP = new WebRoleInfo("shop", "web", List.of(), "");

    @Test
    void aCloudOfOneMachineNamesLocalhost() {
        assertEquals(List.of("https://shop.example.org:10088/", "https://shop.localhost:10088/"),
                urls("127.0.0.1", "example.org"));
    }

    @Test
    void aCloudOfSeveralMachinesNamesItsDomainOrElseANode() {
        assertEquals(List.of("https://shop.example.org:10088/"), urls("192.0.2.1", "example.org"));
        assertEquals(List.of("https://192.0.2.1:10088/.lazuli/roles/shop/web/"), urls("192.0.2.1", ""));
        assertEquals(List.of("https://[2001:db8::1]:10088/.lazuli/roles/shop/web/"), urls("2001:db8::1", ""));
    }

    @Test
    void aWildcardComesAfterAnAddressThatCanBeOpened() {
        GatewayLocation place = new GatewayLocation("node-1", "0", "192.0.2.1", "192.0.2.1", 443, 0, "", false);
        WebRoleInfo role = new WebRoleInfo("shop", "web", List.of(Route.parse("*.example.org")), "");

        assertEquals(List.of("https://192.0.2.1/.lazuli/roles/shop/web/", "https://*.example.org/"),
                new RoleUrls(place, TlsMode.REQUIRED, Optional.empty()).of(role));
    }

    @Test
    void withTheStandardPortsOnlyARouteOnANameOfTheCloudKeepsItsPort() {
        GatewayLocation place = new GatewayLocation("node-1", "0", "192.0.2.1", "192.0.2.1", 10_088, 0, "example.org", false);
        StandardPorts ports =
                new StandardPorts("example.org", false, Optional.empty(), Map.of("login.example.org", PortTable.IDENTITY));
        WebRoleInfo role = new WebRoleInfo("shop", "web", List.of(Route.parse("login.example.org")), "");

        assertEquals(List.of("https://shop.example.org/", "https://login.example.org:10088/"),
                new RoleUrls(place, TlsMode.REQUIRED, Optional.of(ports)).of(role));
    }

    private static List<String> urls(String host, String domain) {
        GatewayLocation place = new GatewayLocation("node-1", "0", host, host, 10_088, 0, domain, false);
        return new RoleUrls(place, TlsMode.REQUIRED, Optional.empty()).of(SHOP);
    }
}
