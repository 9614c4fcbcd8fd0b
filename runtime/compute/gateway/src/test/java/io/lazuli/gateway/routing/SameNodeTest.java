package io.lazuli.gateway.routing;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.instance.InstanceState;
import io.lazuli.spec.web.WebInstance;
import io.lazuli.spec.web.WebRoleInfo;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SameNodeTest {

    private static final WebRoleInfo SHOP = new WebRoleInfo("shop", "web", List.of(), "");

    @Test
    void theInstancesOfTheOwnNodeTakeTurns() {
        assertEquals(List.of(2, 3, 2, 3, 2, 3), choices(roleOn("far", "far", "own", "own", "far")));
    }

    @Test
    void theOthersTakeTurnsWhileTheOwnIsBusier() {
        ServedRole role = roleOn("far", "far", "own");
        role.ready().getLast().acquire();
        assertEquals(List.of(0, 1), choices(role).stream().distinct().toList());
        role.ready().get(0).acquire();
        role.ready().get(1).acquire();
        assertEquals(List.of(2, 2, 2, 2, 2, 2), choices(role));
    }

    @Test
    void anOwnInstanceThatHasJustFailedIsNotPreferred() {
        ServedRole role = roleOn("own", "far");
        role.ready().getFirst().avoid(0);
        assertEquals(List.of(1, 1, 1, 1, 1, 1), choices(role));
    }

    private static ServedRole roleOn(String... hosts) {
        List<WebInstance> instances = IntStream.range(0, hosts.length)
                .mapToObj(i -> new WebInstance(new InstanceKey("shop", "web", i), hosts[i], 1, InstanceState.READY, "")).toList();
        return new RouteTable("", List.of()).update(List.of(SHOP), instances, each -> each.host().equals("far"), 0).role(SHOP);
    }

    private static List<Integer> choices(ServedRole role) {
        return Stream.generate(() -> role.leastLoaded(List.of(), 0).id().key().index()).limit(6).toList();
    }
}
