package io.lazuli.systemtest.tls;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.lazuli.testing.Await;
import io.lazuli.testing.Cloud;
import io.lazuli.testing.TestCloud;
import io.lazuli.testsupport.Area;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The port of WebDAV in production mode. */
@Tag(Area.TLS)
class WebDavPortTest {

    private static final String PRODUCTION = """
            lazuli { mode = production, store.max-groups = 1, admin.token = the-token-of-the-administrator, tls.nodes = off }
            lazuli.accounts = [{ name = family, key1 = "%s" }]
            """.formatted(Base64.getEncoder().encodeToString(new byte[64]));

    @AutoClose
    private Cloud cloud;
    @AutoClose
    private HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private JsonNode device;

    @Test
    void aNodeWithoutACertificateAsksForNoPasswordAndSaysWhyAndATakenPortStopsNoStart() throws Exception {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getByName(SecureCloud.HOST))) {
            String plain = start("lazuli.ports.webdav = " + taken.getLocalPort());
            assertTrue(cloud.status().toString().contains("drives are not served at 127.0.0.1:" + taken.getLocalPort()));

            assertRefused("has no TLS for WebDAV", list(plain, "X-Forwarded-Proto", "https"));
            assertTrue(device.path("warnings").toString().contains("has no TLS for WebDAV"), device::toString);
            String findings = cloud.run("doctor").text();
            assertTrue(findings.contains("users have device passwords, but this node has no TLS"), findings);
        }
    }

    @Test
    void aPasswordCountsOverTlsAndThroughATrustedProxyButNeverInClearText(@TempDir Path ca) throws Exception {
        SecureCloud secure = SecureCloud.in(ca, 1);
        http.close();
        http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).sslContext(secure.client(Optional.empty())).build();
        String plain = start(secure.settings() + "\nlazuli { tls.webdav = optional, http.trusted-proxies = [\"127.0.0.1\"] }");

        assertEquals(207, list(device.path("address").asText(), "Accept", "*/*").statusCode());
        assertEquals(207, list(plain, "X-Forwarded-Proto", "https").statusCode());
        assertRefused("begin its address with https://", list(plain, "X-Forwarded-Proto", "http"));
        assertRefused("begin its address with https://", list(plain, "Accept", "*/*"));
        assertTrue(cloud.run("device", "add", "mine").error().contains("only users have device passwords"));
    }

    /** Returns the address of a drive, with plain HTTP. */
    private String start(String settings) {
        cloud = TestCloud.start(1, PRODUCTION, settings);
        cloud.command("user", "create", "ada");
        cloud.command("grant", "user/ada", "blob-data-reader", "--scope", "account/family");
        device = cloud.command("device", "add", "phone", "--user", "ada", "--json").json();
        String address = device.path("address").asText();
        assertTrue(address.startsWith("https://") && address.endsWith("/family/"), address);
        return address.replace("https://", "http://");
    }

    private HttpResponse<String> list(String url, String header, String value) throws IOException, InterruptedException {
        byte[] credentials = ("ada:" + device.path("password").asText()).getBytes(StandardCharsets.UTF_8);
        return http.send(HttpRequest.newBuilder(URI.create(url)).method("PROPFIND", HttpRequest.BodyPublishers.noBody())
                .headers("Authorization", "Basic " + Base64.getEncoder().encodeToString(credentials), "Depth", "1", header, value)
                .timeout(Await.PATIENCE).build(), HttpResponse.BodyHandlers.ofString());
    }

    private static void assertRefused(String why, HttpResponse<String> answer) {
        assertEquals(403, answer.statusCode());
        assertTrue(answer.body().contains(why), answer::body);
        assertEquals(Optional.empty(), answer.headers().firstValue("WWW-Authenticate"));
    }
}
