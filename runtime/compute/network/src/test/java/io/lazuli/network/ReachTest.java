package io.lazuli.network;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.gateway.PrivateGateway.Caller;
import io.lazuli.kernel.AddressRange;
import io.lazuli.network.names.Resolution;
import io.lazuli.network.names.ResolverFile;
import io.lazuli.network.rules.Ruleset;
import io.lazuli.service.network.Destination;
import io.lazuli.service.network.NetworkPolicy;
import io.lazuli.service.network.ProjectNetwork;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** It sends nothing. */
class ReachTest {

    private static final InetAddress NODE = at("192.0.2.7").getAddress();

    private final Reach reach = new Reach(new NetworkPolicy(List.of(), destinations("198.51.100.254"), Map.of(
            "open", ProjectNetwork.DEFAULT,
            "limited", new ProjectNetwork(Optional.of(destinations("198.51.100.0/24")),
                    destinations("192.0.2.7:80", "127.0.0.1:80"), List.of()))),
            Set.of(NODE), Set.of(), Map.of("node.example", List.of(NODE)), new ResolverFile(List.of(), List.of(), List.of()));

    @Test
    void theNodeFetchesForASandboxOnlyWhatThatCouldReach() {
        List<String> all = List.of("203.0.113.1", "198.51.100.1", "198.51.100.254", "192.0.2.7", "127.0.0.1", "0.0.0.0", "::1");
        Function<String, List<String>> reached =
                project -> all.stream().filter(host -> reach.egressOf(project).orElseThrow().test(at(host))).toList();

        assertEquals(List.of("203.0.113.1", "198.51.100.1"), reached.apply("open"));
        assertEquals(List.of("198.51.100.1", "192.0.2.7"), reached.apply("limited"));
        assertEquals(Optional.empty(), reach.egressOf("unknown"));
    }

    @Test
    void theFilterNamesTheProvidersMetadataAddresses() {
        String script = String.join("", Ruleset.of(List.of(), reach.closed()).transactionsAfter(Ruleset.EMPTY));
        for (String closed : List.of("169.254.0.0/16", "100.100.100.200", "168.63.129.16", "fd00:ec2::/32", "192.0.2.7")) {
            assertTrue(script.contains(" daddr " + closed + " goto refuse"), script);
        }
    }

    @Test
    void aProjectWithoutAWayOutLooksUpOnlyTheCloudsServices() {
        Caller offline = new Caller("unknown", "shop", "web", 0, NODE);
        Caller open = new Caller("open", "shop", "web", 0, NODE);

        assertEquals(new Resolution.Found(List.of(NODE)), reach.resolveOther(offline, "node.example"));
        assertEquals(Resolution.Other.UNKNOWN, reach.resolveOther(offline, "example.org"));
        assertEquals(Resolution.Other.FORWARDED, reach.resolveOther(open, "db.provider.internal"));
        assertEquals(Resolution.Other.UNKNOWN, reach.resolveOther(open, "example.org.shop.internal"));
    }

    private static InetSocketAddress at(String address) {
        return new InetSocketAddress(AddressRange.address(address).orElseThrow(), 80);
    }

    private static List<Destination> destinations(String... texts) {
        return Stream.of(texts).map(text -> Destination.parse(text).orElseThrow()).toList();
    }
}
