package io.lazuli.storage.service.routes;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.typesafe.config.ConfigFactory;
import io.lazuli.admin.AdminTest;
import io.lazuli.admin.settings.ConsoleSetup;
import io.lazuli.kernel.ManualClock;
import io.lazuli.kernel.SettingsException;
import io.lazuli.security.ConfiguredAccounts;
import io.lazuli.security.QueryString;
import io.lazuli.security.RefusedException;
import io.lazuli.security.SasVerifier;
import io.lazuli.security.SigningKey;
import io.lazuli.security.StorageService;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class LinkRoutesTest extends AdminTest {

    private static final String KEY = ConfiguredAccounts.DEVELOPMENT_KEY;
    private static final long NOW_MILLIS = 1_800_000_000_000L;

    private final ManualClock clock = new ManualClock(NOW_MILLIS);

    @Override
    ConsoleSetup console() {
        accounts.key1 = KEY;
        return new ConsoleSetup("test", "node.example", Map.of(StorageService.BLOB, 1, StorageService.QUEUE, 2,
                StorageService.TABLE, 3), publicUrls("https://tables.example/"), account -> List.of(), clock);
    }

    @Test
    void aLinkReadsOneBlobUntilItExpires() throws Exception {
        JsonObject link = new JsonObject(link("shop", "papers", "a/b ?#ä", 60).body());
        URI url = URI.create(link.getString("url"));
        QueryString query = QueryString.parse(url.getRawQuery());
        assertEquals(NOW_MILLIS + 60_000, link.getLong("expiresAtMillis"));
        assertEquals("http://127.0.0.1:1/shop/papers/a/b%20%3F%23%C3%A4?" + url.getRawQuery(), url.toString());
        assertEquals("r", query.first("sp"));
        assertDoesNotThrow(() -> verify(query, "a/b ?#ä"));
        assertThrows(RefusedException.class, () -> verify(query, "other"));
        clock.advanceMillis(61_000);
        assertThrows(RefusedException.class, () -> verify(query, "a/b ?#ä"));
    }

    @Test
    void dotsInANameSurviveAClientThatNormalisesTheLink() throws Exception {
        URI url = URI.create(new JsonObject(link("shop", "$web", "a/../b", 60).body()).getString("url"));
        assertEquals("/shop/$web/a/../b", url.normalize().getPath());
    }

    @Test
    void wrongRequestsForLinksAreRefused() throws Exception {
        assertError(404, "AccountNotFound", link("none", "papers", "a", 60));
        assertError(400, "InvalidRequest", link("shop", "papers/a", "a", 60));
        assertError(400, "InvalidRequest", link("shop", "papers", "", 60));
        assertError(400, "InvalidRequest", link("shop", "papers", "a", 0));
        assertError(400, "InvalidRequest", link("shop", "papers", "a", LinkRoutes.MAX_SECONDS + 1));
    }

    @Test
    void aConnectionStringHasTheAddressesThatTheUserReaches() throws Exception {
        String expected = "DefaultEndpointsProtocol=http;AccountName=shop;AccountKey=" + KEY + ";BlobEndpoint=http://HOST:1/shop;"
                + "QueueEndpoint=http://HOST:2/shop;TableEndpoint=https://tables.example/shop;";
        HttpRequest.Builder request = request("/accounts/shop/connection-string");
        assertEquals(expected.replace("HOST", "127.0.0.1"), connectionString(request));
        assertEquals(expected.replace("HOST", "node.example"), connectionString(request.header("X-Forwarded-Proto", "https")));
        assertThrows(SettingsException.class, () -> publicUrls("tables.example/path"));
    }

    private static Map<StorageService, String> publicUrls(String ofTables) {
        return ConsoleSetup.publicUrls(
                ConfigFactory.parseMap(Map.of("lazuli.admin.public-urls.table", ofTables)).withFallback(ConfigFactory.load()));
    }

    private static String connectionString(HttpRequest.Builder request) throws Exception {
        return new JsonObject(HTTP.send(request.build(), BodyHandlers.ofString()).body()).getString("connectionString");
    }

    private void verify(QueryString query, String blob) {
        new SasVerifier(StorageService.BLOB, account -> List.of(SigningKey.ofBase64(KEY)), clock)
                .verify(query, "shop", "papers", blob, () -> "127.0.0.1", false);
    }

    private HttpResponse<String> link(String account, String container, String blob, long seconds) throws Exception {
        JsonObject body = JsonObject.of("container", container, "blob", blob, "seconds", seconds);
        return send("POST", "/accounts/" + account + "/links", BodyPublishers.ofString(body.encode()));
    }
}
