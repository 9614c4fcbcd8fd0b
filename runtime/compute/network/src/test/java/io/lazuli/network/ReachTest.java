package io.lazuli.network;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.gateway.PrivateGateway.Caller;
import io.lazuli.kernel.AddressRange;
import io.lazuli.network.names.Resolution;
import io.lazuli.network.names.ResolverFile;
import io.lazuli.network.rules.Ruleset;
import io.lazuli.service.network.Destination;
import io.lazuli.service.network.NetworkPolicy;
import io.lazuli.service.network.ProjectEgress;
import io.lazuli.service.network.ProjectNetwork;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** It sends nothing. */
class ReachTest {

    private static final InetAddress NODE = at("192.0.2.7").getAddress();

    private final Reach reach = new Reach(new NetworkPolicy(List.of(), destinations("198.51.100.254"), Map.of(
            "open", ProjectNetwork.DEFAULT,
            "limited", new ProjectNetwork(Optional.of(destinations("198.51.100.0/24")),
                    destinations("192.0.2.7:80", "127.0.0.1:80"), List.of())),
            Map.of("default", ProjectNetwork.DEFAULT, "offline", ProjectNetwork.OFFLINE.withOpened(destinations("192.0.2.9")))),
            Set.of(NODE), Set.of(), Map.of("node.example", List.of(NODE)),
            new ResolverFile(List.of(), List.of(), List.of()), true);

    @Test
    void theNodeFetchesForASandboxOnlyWhatThatCouldReach() {
        List<String> all = List.of("203.0.113.1", "198.51.100.1", "198.51.100.254", "192.0.2.7", "127.0.0.1", "0.0.0.0", "::1");
        Function<String, List<String>> reached = project ->
                all.stream().filter(host -> reach.egressOf(codeOf(project, false)).orElseThrow().test(at(host))).toList();

        assertEquals(List.of("203.0.113.1", "198.51.100.1"), reached.apply("open"));
        assertEquals(List.of("198.51.100.1", "192.0.2.7"), reached.apply("limited"));
        assertEquals(Optional.empty(), reach.egressOf(codeOf("unknown", false)));
    }

    @Test
    void theFilterNamesTheProvidersMetadataAddresses() {
        String script = String.join("",
                Ruleset.of(List.of(), reach.closed(), Optional.empty()).transactionsAfter(Ruleset.EMPTY));
        for (String closed : List.of("169.254.0.0/16", "100.100.100.200", "168.63.129.16", "fd00:ec2::/32", "192.0.2.7")) {
            assertTrue(script.contains(" daddr " + closed + " goto refuse"), script);
        }
    }

    @Test
    void theDefaultProjectCountsBesideAnotherOnlyWithADeployment() {
        assertEquals(Optional.of("default"), reachOf(false, "default").onlyProject());
        assertEquals(Optional.of("a"), reachOf(false, "default", "a").onlyProject());
        assertEquals(Optional.empty(), reachOf(true, "default", "a").onlyProject());
        assertEquals(Optional.empty(), reachOf(false, "default", "a", "b").onlyProject());
        assertEquals(Optional.empty(), reachOf(false).onlyProject());
    }

    static Reach reachOf(boolean defaultInUse, String... projects) {
        return new Reach(new NetworkPolicy(List.of(), List.of(),
                Stream.of(projects).collect(Collectors.toMap(name -> name, name -> ProjectNetwork.DEFAULT)), Map.of()),
                Set.of(), Set.of(), Map.of(), new ResolverFile(List.of(), List.of(), List.of()), defaultInUse);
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

    @Test
    void aProjectOnTheSharedNetworkHasRulesOnlyForItsImages() {
        assertEquals(ProjectNetwork.DEFAULT, reach.of(codeOf("default", true)));
        assertEquals(ProjectNetwork.OFFLINE, reach.of(codeOf("default", false)));
        assertEquals(ProjectNetwork.OFFLINE, reach.of(codeOf("unknown", true)));
        assertEquals(reach.of(codeOf("limited", false)), reach.of(codeOf("limited", true)));
    }

    @Test
    void aPullReachesOnlyWhatAnImageCould() throws IOException {
        assertEquals(List.of(at("2001:db8::1")), NodeEgress.resolve(reach, "default", "[2001:db8::1]", 80));
        assertEquals(List.of(at("192.0.2.9")), NodeEgress.resolve(reach, "offline", "192.0.2.9", 80));
        assertRefused("default", "192.0.2.7", "is closed");
        assertRefused("default", "::ffff:198.51.100.254", "is closed");
        assertRefused("limited", "127.0.0.1", "own machine");
        assertRefused("limited", "203.0.113.1", "egress");
        assertRefused("offline", "localhost", "its egress is 'none'");
        assertRefused("unknown", "203.0.113.1", "no project");
    }

    private void assertRefused(String project, String host, String reason) {
        String message = assertThrows(ProjectEgress.RefusedException.class, () -> NodeEgress.resolve(reach, project, host, 80))
                .getMessage();
        assertTrue(message.contains(reason), message);
    }

    private static Caller codeOf(String project, boolean imageOnly) {
        return new Caller(project, "shop", "web", 0, NODE, imageOnly);
    }

    private static InetSocketAddress at(String address) {
        return new InetSocketAddress(AddressRange.address(address).orElseThrow(), 80);
    }

    private static List<Destination> destinations(String... texts) {
        return Stream.of(texts).map(text -> Destination.parse(text).orElseThrow()).toList();
    }
}
