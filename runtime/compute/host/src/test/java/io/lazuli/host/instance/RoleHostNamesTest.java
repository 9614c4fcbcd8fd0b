package io.lazuli.host.instance;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.typesafe.config.ConfigFactory;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.instance.InstanceSpec;
import io.lazuli.spec.role.Isolation;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.role.RoleOptions;
import io.lazuli.spec.role.Route;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RoleHostNamesTest {

    @Test
    void manyRoutesLeaveRoomForTheDefaultNameAndAHostOfTheWildcard() {
        List<Route> routes = IntStream.range(0, Route.MAX_PER_ROLE)
                .mapToObj(i -> Route.parse(i == 0 ? "*.example.org" : "host" + i + ".test")).toList();
        InstanceSpec spec = new InstanceSpec(new InstanceKey("shop", "web", 0), 1, "digest", RoleKind.WEB, "", Isolation.PROCESS,
                Map.of(), 1, 128, RoleOptions.NONE.withRoutes(routes));

        List<String> names = new RoleHostNames(ConfigFactory.empty()).of(spec);

        assertEquals(List.of("host15.test", "shop.localhost", "lazuli-health.example.org"), names.subList(14, names.size()));
    }
}
