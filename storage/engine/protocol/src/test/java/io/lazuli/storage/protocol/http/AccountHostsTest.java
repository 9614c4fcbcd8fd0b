package io.lazuli.storage.protocol.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.lazuli.kernel.SettingsException;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AccountHostsTest extends BlobEdgeFixture {

    @ParameterizedTest
    @ValueSource(strings = {"lazuli.blob.svc.cluster.local:10000", "files.web.localhost", "[::1]:10000", "[::1]", "my_node"})
    void theAccountInThePathWorksUnderAnyHost(String host) throws IOException {
        start("");
        expect(202, "PUT /shop/box/b?" + ALL, "Host: " + host, "x-ms-requires-sync: true",
                "x-ms-copy-source: http://" + host + "/shop/box/a?" + ALL);
        assertEquals("box/a", expect(200, "GET /shop/box/b?" + ALL, "Host: " + host).body());
    }

    @Test
    void aHostThatMayNameAnAccountIsBusyWhileAccountsAreUnknown() throws IOException {
        start("");
        accountsKnown = false;
        assertEquals("1", expect(503, "GET /shop/box/a?" + ALL, "Host: lazuli.blob.localhost").header("Retry-After"));
        expect(200, "GET /shop/box/a?" + ALL);
        expect(200, "GET /box/a?" + ALL, "Host: shop.blob.localhost");
    }

    @Test
    void clientsOfAMissingAccountAreRefused() throws IOException {
        start("");
        assertHolds("AuthenticationFailed", expect(403, "GET /box?restype=container&" + ALL, "Host: gone.blob.localhost"));
        assertHolds("WebContentNotFound", expect(404, "GET /", "Host: gone.web.localhost"));
    }

    @Test
    void customDomainsNameAccountsAndWebSites() throws IOException {
        start("custom-domains { \"Files.localhost\" = shop, www.localhost = shop.web }");
        assertEquals("box/a", expect(200, "GET /box/a?" + ALL, "Host: FILES.localhost.:8080").body());
        expect(401, "GET /box/a", "Host: files.localhost");
        expect(202, "PUT /shop/box/b?" + ALL, "x-ms-copy-source: https://files.localhost/box/a?" + ALL);
        expect(201, "PUT /shop/$web?restype=container&" + ALL);
        put("$web/index.html");
        setProperties("<StaticWebsite><Enabled>true</Enabled><IndexDocument>index.html</IndexDocument></StaticWebsite>");
        assertEquals("$web/index.html", expect(200, "GET /", "Host: www.localhost").body());
    }

    @ParameterizedTest
    @ValueSource(strings = {"{ a = lazuli-system }", "{ a = lazuli-system.web }", "{ \"a:80\" = shop }", "{ a = [shop] }", "[a]"})
    void aWrongCustomDomainIsNamed(String value) {
        assertEquals("lazuli.http.custom-domains",
                assertThrows(SettingsException.class, () -> settings("custom-domains = " + value)).key());
    }
}
