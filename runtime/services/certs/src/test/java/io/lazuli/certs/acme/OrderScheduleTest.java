package io.lazuli.certs.acme;

import static io.lazuli.certs.acme.OrderSchedule.Dns.RIGHT;
import static io.lazuli.certs.acme.OrderSchedule.Dns.WRONG;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.lazuli.kernel.pacing.Backoff;
import io.lazuli.service.documents.Documents;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Every order fails, and each is decided by a node that has just started. */
class OrderScheduleTest {

    private static final long MINUTE = 60_000;
    private static final long START = 1_000_000 * MINUTE;
    private static final Backoff RETRIES = Backoff.exponential(2 * MINUTE, 720 * MINUTE);

    private AcmeState state = new AcmeState(new AcmeState.Account("", "", "", 0), "", 0, Map.of());
    private WantedHosts wanted = new WantedHosts(Set.of("shop.test"), Set.of(), Set.of());
    private long retryAfterMillis;
    private String error = "no";

    @Test
    void wrongDnsIsTriedAtOnceAndThenAtMostHourly() {
        assertEquals(List.of(0L, 60L, 120L, 180L, 240L, 300L, 364L, 492L), tries(600, minute -> WRONG));
    }

    @Test
    void aRightRecordEndsThePauseAndTheDoubling() {
        assertEquals(List.of(492L, 500L, 504L, 512L, 528L, 560L),
                tries(600, minute -> minute < 500 ? WRONG : RIGHT).stream().filter(minute -> minute > 400).toList());
    }

    @Test
    void aRightRecordDoesNotEndThePauseThatTheServerAsksFor() {
        retryAfterMillis = START + 90 * MINUTE;
        assertEquals(List.of(0L, 90L), tries(91, minute -> minute == 0 ? WRONG : RIGHT));
    }

    @Test
    void nodesThatDisagreeFailAtMostFiveTimesAnHour() {
        Random random = new Random(1);
        List<Long> minutes = tries(20_000, minute -> random.nextBoolean() ? WRONG : RIGHT);
        IntStream.range(5, minutes.size()).forEach(i -> assertTrue(minutes.get(i) - minutes.get(i - 5) >= 60, minutes::toString));
    }

    @Test
    void manyWrongHostsLeaveOrdersOfTheAccountToOthers() {
        wanted = new WantedHosts(names("host", 150), Set.of(), Set.of());
        assertEquals(3 * OrderSchedule.MAX_HOURLY_FAILURES,
                tries(240, minute -> WRONG).stream().filter(minute -> minute > 0).count());
    }

    @Test
    void ownNamesGoFirstAndFitBesideTheMostHosts() {
        error = "\"".repeat(1_000);
        Set<String> own = names("o".repeat(240), 300);
        Set<String> routed = names("a".repeat(240), AcmeState.MAX_HOSTS);
        wanted = new WantedHosts(routed, Set.of(), own);
        assertTrue(own.contains(due(RIGHT, START).orElseThrow()));
        routed.forEach(host -> fail(host, RIGHT, START));
        wanted = new WantedHosts(Set.of("further.test"), Set.of(), own);
        assertTrue(own.contains(due(RIGHT, START).orElseThrow()));
        own.forEach(host -> fail(host, RIGHT, START));
        assertEquals(Optional.empty(), due(RIGHT, START));
        assertTrue(new ObjectMapper().valueToTree(state).toString().length() < Documents.MAX_BYTES);
    }

    /** The minutes of all orders. */
    private List<Long> tries(long minutes, LongFunction<OrderSchedule.Dns> dnsAt) {
        List<Long> tries = new ArrayList<>();
        for (long minute = 0; minute < minutes; minute++) {
            long now = START + minute * MINUTE;
            OrderSchedule.Dns dns = dnsAt.apply(minute);
            for (Optional<String> host = due(dns, now); host.isPresent(); host = due(dns, now)) {
                tries.add(minute);
                fail(host.get(), dns, now);
            }
        }
        return tries;
    }

    private Optional<String> due(OrderSchedule.Dns dns, long now) {
        return new OrderSchedule("ca", now, RETRIES.firstMillis())
                .due(state, wanted, wanted.toOrder(state, now), any -> dns, now);
    }

    private void fail(String host, OrderSchedule.Dns dns, long now) {
        state = state.begun("run", host, "ca", dns == WRONG, RETRIES, now)
                .failed("run", host, error, retryAfterMillis, RETRIES, now);
    }

    private static Set<String> names(String prefix, int count) {
        return IntStream.range(0, count).mapToObj(number -> prefix + number + ".test").collect(Collectors.toSet());
    }
}
