package io.lazuli.host.agent;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.instance.InstanceSpec;
import io.lazuli.spec.role.Isolation;
import io.lazuli.spec.role.RoleKind;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class WorkloadTest {

    private static final InstanceSpec WEB = spec("shop/web/0", RoleKind.WEB);
    private static final InstanceSpec WORKER = spec("shop/worker/0", RoleKind.WORKER);

    private final Workload workload = new Workload();

    @Test
    void aLeavingNodeGivesInstancesUpAndTakesNone() {
        workload.assign(List.of(WEB, WORKER));
        workload.leave(WEB::equals);
        workload.assign(List.of(WEB, spec("shop/web/1", RoleKind.WEB), WORKER));
        assertEquals(List.of(WEB), workload.instances());
        workload.assign(List.of());
        workload.assign(List.of(WEB));
        assertEquals(List.of(), workload.instances());
    }

    @Test
    void aCloudThatDoesNotStopAfterAllRunsItsInstancesAgain() {
        workload.suspend(true);
        workload.assign(List.of(WEB, WORKER));
        assertEquals(List.of(), workload.instances());
        workload.suspend(false);
        assertEquals(List.of(WEB, WORKER), workload.instances());
    }

    private static InstanceSpec spec(String key, RoleKind kind) {
        return new InstanceSpec(InstanceKey.parse(key), 1, "ab", kind, "Role", Isolation.SERVICE, Map.of(), 1_000, 64);
    }
}
