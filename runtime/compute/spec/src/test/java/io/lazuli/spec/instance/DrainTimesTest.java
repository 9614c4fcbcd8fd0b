package io.lazuli.spec.instance;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.spec.role.GatewayPolicy;
import io.lazuli.spec.role.HttpProtocol;
import io.lazuli.spec.role.Isolation;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.role.RoleOptions;
import io.lazuli.spec.role.WebOptions;
import io.lazuli.spec.web.WebInstance;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DrainTimesTest {

    @ParameterizedTest
    @CsvSource({"HTTP1, 0, 2000, 2000", "HTTP1, 30000, 30000, 30000", "GRPC, 0, 2000, 4000", "HTTP2, 30000, 30000, 32000"})
    void theNodeWaitsUntilGatewaysHaveEndedTheCalls(HttpProtocol protocol, long stopMillis, long gatewayMillis, long nodeMillis) {
        RoleOptions options = new RoleOptions(List.of(), "", 0, 0, List.of(), false)
                .with("web", new WebOptions(0, 0, "", false, false, "", false, "", "", protocol, "", GatewayPolicy.NONE));
        InstanceSpec spec = new InstanceSpec(new InstanceKey("shop", "web", 0), 1, "a".repeat(64), RoleKind.WEB, "",
                Isolation.PROCESS, Map.of(), stopMillis, 64, options);

        assertEquals(gatewayMillis, new WebInstance(spec, "node", 1, InstanceState.STOPPING, "").stopTimeoutMillis());
        assertEquals(nodeMillis, DrainTimes.atNodeMillis(spec));
    }
}
