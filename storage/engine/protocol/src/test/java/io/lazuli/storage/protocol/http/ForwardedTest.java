package io.lazuli.storage.protocol.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.kernel.AddressRange;
import io.lazuli.security.AccountSas;
import io.lazuli.testsupport.TestSeed;
import io.vertx.core.MultiMap;
import java.io.IOException;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ForwardedTest extends BlobEdgeFixture {

    private static final List<AddressRange> PROXIES = List.of(AddressRange.parse("10.0.0.0/8").orElseThrow());
    private static final String LIMITED =
            new AccountSas(VERSION, "b", "sco", "rl", "", EXPIRY, "192.0.2.7", "https", "").token("shop", KEY);
    private static final String HTTPS = "X-Forwarded-Proto: https";
    private static final String CLIENT = "X-Forwarded-For: 192.0.2.7";

    @Test
    void aSasIsJudgedByWhatATrustedProxySays() throws IOException {
        start("trusted-proxies = [127.0.0.1]");
        expect(200, "GET /shop/box/a?" + LIMITED, HTTPS, CLIENT);
        assertHolds("ProtocolMismatch", expect(403, "GET /shop/box/a?" + LIMITED, CLIENT));
        assertHolds("SourceIPMismatch", expect(403, "GET /shop/box/a?" + LIMITED, HTTPS, CLIENT, "X-Forwarded-For: 192.0.2.8"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "trusted-proxies = [10.0.0.1]"})
    void headersOfOthersAreIgnored(String settings) throws IOException {
        start(settings);
        expect(403, "GET /shop/box/a?" + LIMITED, HTTPS, CLIENT);
        assertHolds("\"http://localhost/shop", expect(200, "GET /shop?comp=list&" + ALL, HTTPS, "X-Forwarded-Host: other"));
    }

    @ParameterizedTest
    @CsvSource({"files.localhost, node:10000, /shop", "shop.blob.localhost, node:10000, ''", "files.localhost, shop.blob.in, ''"})
    void answersAndCopiesUseThePublicAddress(String publicHost, String host, String root) throws IOException {
        start("trusted-proxies = [127.0.0.1]");
        String proxy = HTTPS + "\r\nX-Forwarded-Host: " + publicHost;
        assertHolds("\"https://" + publicHost + root, expect(200, "GET " + root + "/?comp=list&" + ALL, "Host: " + host, proxy));
        expect(202, "PUT " + root + "/box/b?" + ALL, "Host: " + host, proxy, "x-ms-requires-sync: true",
                "x-ms-copy-source: https://" + publicHost + ":443" + root + "/box/a?" + ALL);
        assertEquals("box/a", expect(200, "GET /shop/box/b?" + ALL).body());
    }

    @Test
    void addressesAreReadAsProxiesWriteThem() {
        for (String chain : List.of("192.0.2.7:4711", "::ffff:192.0.2.7", "[::ffff:192.0.2.7]:1", "192.0.2.7 ,10.0.0.2")) {
            assertEquals("192.0.2.7", read(chain, "", "").address(), chain);
        }
        assertEquals("10.0.0.3", read("10.0.0.3, 10.0.0.2", "", "").address());
        assertEquals(new Forwarded("unknown", false, null), read("192.0.2.7, localhost", "", "a/b"));
        assertEquals(new Forwarded("192.0.2.7", true, "outer"), read("192.0.2.7, 10.0.0.2", "https, http", "outer, inner"));
    }

    @Test
    void whatAClientPutsBeforeTheEntriesOfAProxyChangesNothing() {
        Random random = new Random(TestSeed.get());
        List<String> parts = List.of("10.0.0.1", "https", ",", ":", "::", "[", "]", "%", "999", ".", "f", "$");
        for (int i = 0; i < 2000; i++) {
            String text = random.ints(random.nextInt(7), 0, parts.size()).mapToObj(parts::get).collect(Collectors.joining());
            assertEquals(new Forwarded("192.0.2.7", false, "a"), read(text + ",192.0.2.7", text + ",http", text + ",a"), text);
            assertTrue(read(text, text, text).address().matches("unknown|[0-9a-f:.]+"), text);
        }
    }

    private static Forwarded read(String chain, String proto, String host) {
        return Forwarded.of("10.0.0.1", MultiMap.caseInsensitiveMultiMap()
                .add("X-Forwarded-For", chain).add("X-Forwarded-Proto", proto).add("X-Forwarded-Host", host), PROXIES);
    }
}
