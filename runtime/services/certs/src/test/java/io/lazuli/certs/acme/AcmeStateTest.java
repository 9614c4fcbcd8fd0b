package io.lazuli.certs.acme;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.kernel.pacing.Backoff;
import io.lazuli.net.certificate.Issuer;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class AcmeStateTest {

    private static final long MINUTE = 60_000;
    private static final long NOW = Instant.parse("2026-01-01T00:00:00Z").toEpochMilli();
    private static final Backoff RETRIES = Backoff.exponential(2 * MINUTE, 720 * MINUTE);
    private static final Set<String> SHOP = Set.of("shop.test");

    private final AcmeState empty = new AcmeState(new AcmeState.Account("", "", "", 0), "", 0, Map.of());

    @Test
    void localNamesAndAddressesAreNotOrdered() {
        assertEquals(List.of("shop.test"), Stream.of("shop.localhost", "localhost", "10.0.0.1", "shop.test")
                .filter(AcmeState::isOrderable).toList());
    }

    @Test
    void oneOrderRunsAtATimeUntilItsLeaseEnds() {
        AcmeState begun = empty.begun("run", "shop.test", "ca", false, RETRIES, NOW);
        Set<String> both = Set.of("shop.test", "wiki.test");
        assertEquals(Optional.empty(), due(begun, both, "ca", 0, NOW + MINUTE));
        assertEquals(Optional.empty(), due(begun.renewed("run", NOW + MINUTE), both, "ca", 0, NOW + AcmeState.LEASE_MILLIS));
        assertEquals(Optional.of("wiki.test"), due(begun, both, "ca", 0, NOW + AcmeState.LEASE_MILLIS));
    }

    /** Let's Encrypt allows five failures of a host in an hour. */
    @Test
    void aHostThatKeepsFailingIsTriedLessAndLessOften() {
        AcmeState state = empty;
        List<Long> minutes = new ArrayList<>();
        for (long now = NOW; now < NOW + 70 * MINUTE; now += MINUTE) {
            if (due(state, SHOP, "ca", 0, now).isPresent()) {
                minutes.add((now - NOW) / MINUTE);
                state = state.begun("run", "shop.test", "ca", false, RETRIES, now)
                        .failed("run", "shop.test", "no", 0, RETRIES, now);
            }
        }
        assertEquals(List.of(0L, 2L, 6L, 14L, 30L, 62L), minutes);
        assertEquals(Optional.of("shop.test"), due(state, SHOP, "another ca", NOW + 63 * MINUTE, NOW + 63 * MINUTE));
        assertEquals(Optional.empty(), due(state, SHOP, "another ca", NOW, NOW + 63 * MINUTE));
    }

    @Test
    void theServersRetryAfterIsObeyed() {
        AcmeState limited = empty.begun("run", "shop.test", "ca", false, RETRIES, NOW)
                .failed("run", "shop.test", "too many", NOW + 99 * MINUTE, RETRIES, NOW);
        assertEquals(Optional.empty(), due(limited, SHOP, "ca", 0, NOW + 98 * MINUTE));
        assertEquals(Optional.of("shop.test"), due(limited, SHOP, "ca", 0, NOW + 99 * MINUTE));
    }

    @Test
    void aCertificateIsRenewedWhenAThirdIsLeftAndForgottenWhenNobodyRoutesIt() {
        Instant now = Instant.ofEpochMilli(NOW);
        X509Certificate yearly = Issuer.found(List.of(), now).issuer().issueToServer("shop.test", now).certificate();
        AcmeState served = empty.begun("run", "shop.test", "ca", false, RETRIES, NOW)
                .succeeded("run", "shop.test", "ca", yearly, NOW);
        long day = Duration.ofDays(1).toMillis();
        assertEquals(Optional.empty(), due(served, SHOP, "ca", 0, NOW + 243 * day));
        assertEquals(Optional.of("shop.test"), due(served, SHOP, "ca", 0, NOW + 244 * day));
        assertEquals(Set.of(), served.obsolete(Set.of(), NOW + 364 * day));
        assertEquals(SHOP, served.obsolete(Set.of(), NOW + 366 * day));
    }

    @Test
    void afterATheftEachHostIsOrderedAgainByANewAccountAndKeepsItsCertificateMeanwhile() {
        AcmeState.Host host = new AcmeState.Host("ab", NOW + 90 * MINUTE, "ca", NOW, NOW + 60 * MINUTE, 0, "", false);
        AcmeState.Account fresh = new AcmeState.Account("", "", "new", NOW);
        AcmeState after = new AcmeState(empty.account(), "", 0, Map.of("shop.test", host)).afterTheft(fresh);

        assertEquals(fresh, after.account());
        assertEquals(Optional.of("shop.test"), due(after, SHOP, "ca", 0, NOW));
        assertEquals("ab", after.hosts().get("shop.test").serial());
    }

    private static Optional<String> due(AcmeState state, Set<String> hosts, String server, long startedMillis, long nowMillis) {
        return new OrderSchedule(server, startedMillis, RETRIES.firstMillis())
                .due(state, new WantedHosts(hosts, Set.of(), Set.of()), hosts, host -> OrderSchedule.Dns.RIGHT, nowMillis);
    }
}
