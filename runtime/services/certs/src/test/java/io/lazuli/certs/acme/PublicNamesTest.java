package io.lazuli.certs.acme;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.typesafe.config.ConfigFactory;
import io.lazuli.api.certs.Entrance;
import io.lazuli.kernel.ports.StandardPorts;
import io.lazuli.net.client.HostLookup;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The names at the standard ports, and the check of their records. */
class PublicNamesTest {

    private static final StandardPorts PORTS = StandardPorts.of(ConfigFactory.parseString("""
            lazuli { cloud { standard-ports = true, domain = c.test }, identity.url = "https://login.c.test"
              webdav.url = "https://one.c.test", admin.console-origins = ["https://console.c.test"] }""")).orElseThrow();
    private static final List<Entrance.Edge> EDGES = List.of(new Entrance.Edge("node-1", List.of("one.c.test", "192.0.2.2")));
    private static final Map<String, String> RECORDS = Map.of("one.c.test", "192.0.2.1", "192.0.2.2", "192.0.2.2",
            "shop.c.test", "192.0.2.1", "second.test", "192.0.2.2", "elsewhere.test", "192.0.2.99");

    @Test
    void servedNamesAndThoseOfTheAccountsAreOrderedButNoHostOfANode() {
        assertEquals(Set.of("login.c.test", "abc.blob.c.test", "abc.queue.c.test", "abc.table.c.test", "abc.web.c.test"),
                new PublicNames(PORTS, List.of("abc")).toOrder(Set.of("one.c.test")));
    }

    @Test
    void theDoctorGetsABoundedSampleOfTheNamesThatAreServed() {
        Set<String> routed = IntStream.range(0, 100).mapToObj(number -> "x" + number + ".c.test").collect(Collectors.toSet());
        routed.addAll(List.of("*.c.test", "console.c.test", "a.localhost"));
        Entrance entrance = new PublicNames(PORTS, List.of()).entrance(1, EDGES, routed, host -> true);
        assertEquals(List.of("login.c.test", "one.c.test", "x0.c.test"),
                entrance.hosts().stream().limit(3).map(Entrance.Host::name).toList());
        assertEquals(100 - PublicNames.MAX_SAMPLED, entrance.unsampled());
    }

    @Test
    void aHostThatLeadsToNoEdgeNodeHasItsRecordNamed() {
        DnsCheck dns = new DnsCheck(Optional.of(PORTS), () -> EDGES, new HostLookup(host -> List.of(InetAddress.ofLiteral(
                Optional.ofNullable(RECORDS.get(host)).orElseThrow(UnknownHostException::new))), Duration.ofMinutes(1)));
        List<String> hosts =
                List.of("shop.c.test", "second.test", "*.c.test", "elsewhere.test", "login.c.test", "abc.web.c.test");
        assertEquals(OrderSchedule.Dns.NOT_YET_KNOWN, dns.of("shop.c.test"));
        dns.refresh(hosts, 0);
        assertEquals(List.of("", "", "", "elsewhere.test A 192.0.2.1", "*.c.test A 192.0.2.1", "*.web.c.test A 192.0.2.1"),
                hosts.stream().map(host -> dns.missingRecord(host).orElse("")).toList());
    }

    @Test
    void aResolverThatHangsHoldsUpNoOrder() {
        CompletableFuture<List<InetAddress>> answer = new CompletableFuture<>();
        DnsCheck dns = new DnsCheck(Optional.of(PORTS), List::of, new HostLookup(host -> answer.join(), Duration.ofMillis(1)));
        dns.refresh(List.of("shop.c.test"), 0);
        answer.complete(List.of());
        assertEquals(OrderSchedule.Dns.WRONG, dns.of("shop.c.test"));
    }

    @Test
    void aCloudWithoutStandardPortsAsksNoNameServer() {
        DnsCheck dns = new DnsCheck(Optional.empty(), () -> EDGES, new HostLookup(host -> {
            throw new AssertionError(host);
        }, Duration.ofMinutes(1)));
        dns.refresh(List.of("shop.c.test"), 0);
        assertEquals(OrderSchedule.Dns.RIGHT, dns.of("shop.c.test"));
    }
}
