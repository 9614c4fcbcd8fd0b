package io.lazuli.storage.service.routes;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.lazuli.api.Caller;
import io.lazuli.api.PublicAddresses;
import io.lazuli.api.storage.AccountApi;
import io.lazuli.kernel.ManualClock;
import io.lazuli.security.ConfiguredAccounts;
import io.lazuli.security.QueryString;
import io.lazuli.security.RefusedException;
import io.lazuli.security.SasVerifier;
import io.lazuli.security.SigningKey;
import io.lazuli.security.StorageService;
import io.lazuli.storage.service.manage.AccountOperations;
import java.lang.reflect.Proxy;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class LinkRoutesTest {

    private static final String KEY = ConfiguredAccounts.DEVELOPMENT_KEY;
    private static final long NOW_MILLIS = 1_800_000_000_000L;

    private final ManualClock clock = new ManualClock(NOW_MILLIS);
    private final AccountOperations accounts = (AccountOperations) Proxy.newProxyInstance(
            getClass().getClassLoader(), new Class<?>[] {AccountOperations.class},
            (proxy, keys, account) ->
                    CompletableFuture.completedStage(new AccountOperations.Keys("shop", KEY, Optional.empty())));

    @Test
    void aLinkReadsOneBlobUntilItExpires() {
        AccountApi.Link link = link("papers", "a/b ?#ä");
        URI url = URI.create(link.url());
        QueryString query = QueryString.parse(url.getRawQuery());
        assertEquals(NOW_MILLIS + 60_000, link.expiresAtMillis());
        assertEquals("http://127.0.0.1:1/shop/papers/a/b%20%3F%23%C3%A4?" + url.getRawQuery(), url.toString());
        assertEquals("r", query.first("sp"));
        assertDoesNotThrow(() -> verify(query, "a/b ?#ä"));
        assertThrows(RefusedException.class, () -> verify(query, "other"));
        clock.advanceMillis(61_000);
        assertThrows(RefusedException.class, () -> verify(query, "a/b ?#ä"));
    }

    @Test
    void aLinkHasTheSameSignatureAtThePublicAddress() {
        AccountApi.Link link = link("papers", "a");
        assertEquals(link.url().replace("http://127.0.0.1:1/shop", "https://shop.blob.example.org"), link.publicUrl());
    }

    @Test
    void dotsInANameSurviveAClientThatNormalisesTheLink() {
        assertEquals("/shop/$web/a/../b", URI.create(link("$web", "a/../b").url()).normalize().getPath());
    }

    private void verify(QueryString query, String blob) {
        new SasVerifier(StorageService.BLOB, account -> List.of(SigningKey.ofBase64(KEY)), clock)
                .verify(query, "shop", "papers", blob, () -> "127.0.0.1", false);
    }

    private AccountApi.Link link(String container, String blob) {
        return new LinkRoutes(accounts, () -> null, clock,
                new PublicAddresses(Map.of("blob", "https://{account}.blob.example.org")))
                .link("shop", new AccountApi.LinkGrant(container, blob, "r", 60), URI.create("http://127.0.0.1:1/shop"),
                        Caller.ADMIN)
                .toCompletableFuture().join();
    }
}
