package io.lazuli.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.typesafe.config.ConfigFactory;
import io.lazuli.admin.access.SignInAttempts;
import io.lazuli.admin.settings.AdminPort;
import io.lazuli.admin.settings.ConsoleSetup;
import io.lazuli.kernel.ManualClock;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class WrongTokensTest extends AdminTest {

    private static final String TOKEN = "a-long-enough-token";

    private final ManualClock clock = new ManualClock(0);

    @Override
    ConsoleSetup console() {
        return new ConsoleSetup("test", "127.0.0.1", Map.of(), Map.of(), account -> List.of(), clock);
    }

    @Override
    AdminPort port() {
        return AdminPort.plain(ConfigFactory.parseString("lazuli.admin.trusted-proxies = [127.0.0.1]")
                .withFallback(ConfigFactory.load()));
    }

    @BeforeEach
    void requireToken() throws Exception {
        get(api.stop());
        api = start(settings(Optional.of(TOKEN), 30_000));
    }

    @Test
    void anAddressThatGuessesIsSlowedDownAndItsRightTokenStillGetsIn() throws Exception {
        for (int guess = 0; guess < SignInAttempts.BURST; guess++) {
            assertEquals(401, status("guess-" + guess, "192.0.2." + guess + ", 192.0.2.200").join());
        }
        assertTrue(burst("more", "192.0.2.200").contains(429));
        assertEquals(404, status(TOKEN, "192.0.2.200").join());
        assertEquals(Set.of(404), burst(TOKEN, "192.0.2.1"));
        clock.advanceMillis(SignInAttempts.INTERVAL_SECONDS * 1_000L);
        assertEquals(Set.of(404), burst(TOKEN, "192.0.2.200"));
    }

    @Test
    void aScriptWithAnOutdatedTokenSlowsNobodyDown() {
        assertEquals(Set.of(401), burst("outdated", "192.0.2.1"));
        assertEquals(Set.of(404), burst(TOKEN, "192.0.2.1"));
    }

    private Set<Integer> burst(String token, String forwardedFor) {
        return Stream.generate(() -> status(token, forwardedFor)).limit(100).toList().stream().map(CompletableFuture::join)
                .collect(Collectors.toSet());
    }

    private CompletableFuture<Integer> status(String token, String forwardedFor) {
        HttpRequest request = request("/nothing").header("Authorization", "Bearer " + token)
                .header("X-Forwarded-For", forwardedFor).build();
        return HTTP.sendAsync(request, HttpResponse.BodyHandlers.discarding()).thenApply(HttpResponse::statusCode);
    }
}
