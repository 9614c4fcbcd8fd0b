package io.lazuli.network;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.gateway.PrivateGateway.Caller;
import io.lazuli.kernel.HostPort;
import io.lazuli.network.names.ResolverFile;
import io.lazuli.service.network.NetworkPolicy;
import io.lazuli.service.network.ProjectNetwork;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** It sends nothing. */
class EntrancesTest {

    private static final InetAddress OWN = InetAddress.ofLiteral("192.0.2.1");
    private static final InetAddress EDGE = InetAddress.ofLiteral("192.0.2.2");
    private static final InetAddress STORAGE = InetAddress.ofLiteral("192.0.2.3");
    private static final InetAddress VIRTUAL = InetAddress.ofLiteral("192.0.2.10");
    private static final Caller CODE = new Caller("team", "shop", "web", 0, OWN);

    private final Reach onEdge = reach(Optional.of(OWN));

    @Test
    void theVirtualAddressIsClosedOnANodeThatDoesNotHoldIt() {
        assertEquals(Optional.of("is closed"), onEdge.refusal(ProjectNetwork.DEFAULT, at(VIRTUAL, 22)));
        assertTrue(onEdge.closed().stream().anyMatch(closed -> closed.contains(at(VIRTUAL, 22))));
    }

    @Test
    void codeReachesOnlyTheClientPortsOfEdgeNodesAndOfTheVirtualAddress() {
        assertEquals(Stream.of(OWN, EDGE, VIRTUAL).flatMap(address -> Stream.of(80, 443, 10_001).map(port -> at(address, port)))
                .collect(Collectors.toSet()), onEdge.served(CODE, Set.of(), false));
    }

    @Test
    void aBuildReachesNoEntrance() {
        assertEquals(Set.of(), onEdge.served(CODE, Set.of(), true));
    }

    @Test
    void anEdgeNodeServesTheEntrancesItself() {
        Set<HostPort> named = Set.of(new HostPort("login", 443), new HostPort("edge", 10_001));
        assertEquals(at(OWN, 10_089), onEdge.targetOf(at(VIRTUAL, 443), named));
        assertEquals(at(OWN, 10_089), onEdge.targetOf(at(EDGE, 80), named));
        assertEquals(at(OWN, 10_001), onEdge.targetOf(at(VIRTUAL, 10_001), named));
        assertEquals(at(OWN, 10_001), onEdge.targetOf(at(EDGE, 10_001), Set.of()));
        assertEquals(at(EDGE, 10_001), onEdge.targetOf(at(EDGE, 10_001), named));
        assertEquals(at(STORAGE, 443), onEdge.targetOf(at(STORAGE, 443), named));
    }

    @Test
    void anotherNodeCallsTheAddressThatTheCodeHasAskedFor() {
        assertEquals(at(VIRTUAL, 443), reach(Optional.empty()).targetOf(at(VIRTUAL, 443), Set.of()));
    }

    private static Reach reach(Optional<InetAddress> ownEdge) {
        return new Reach(NetworkPolicy.INITIAL, Set.of(OWN, EDGE, STORAGE), Set.of(OWN),
                Map.of("login", List.of(VIRTUAL), "edge", List.of(EDGE)), new ResolverFile(List.of(), List.of(), List.of()), true,
                new Entrances(Set.of(OWN, EDGE, InetAddress.ofLiteral("127.0.0.1")), Optional.of(VIRTUAL), Set.of(10_001),
                        ownEdge, 10_089));
    }

    private static InetSocketAddress at(InetAddress address, int port) {
        return new InetSocketAddress(address, port);
    }
}
