package io.lazuli.fabric;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.spec.role.Durability;
import io.lazuli.spec.role.Isolation;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.role.RoleOptions;
import io.lazuli.spec.role.RoleSpec;
import io.lazuli.spec.role.VolumeMount;
import io.lazuli.spec.role.VolumeOptions;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class DurabilityWarningsTest {

    private static final DurabilityWarnings THREE_NODES = new DurabilityWarnings(3, 3);
    private static final RoleSpec DURABLE = role("web", RoleKind.WEB, true, Durability.WRITES);

    @Test
    void aDurableRoleOnThreeNodesAndAnyOtherRoleGetNoWarning() {
        assertEquals(List.of(), THREE_NODES.of(List.of(DURABLE)));
        assertEquals(List.of(), new DurabilityWarnings(1, 1).of(List.of(role("web", RoleKind.WEB, false, Durability.OFF))));
    }

    @Test
    void tooFewNodesAreNamed() {
        assertTrue(new DurabilityWarnings(2, 3).of(List.of(DURABLE)).getFirst().contains("2 of the 3 storage nodes"));
        assertTrue(new DurabilityWarnings(3, 1).of(List.of(DURABLE)).getFirst().contains("no second compute node"));
    }

    @Test
    void eachPartThatThePromiseLeavesOutIsNamed() {
        List<String> warnings = THREE_NODES.of(List.of(DURABLE.withOptions(DURABLE.options().with("image.anyPort", true)),
                role("mailer", RoleKind.WORKER, true, Durability.OFF), role("db", RoleKind.WORKER, false, Durability.OFF)));
        assertEquals(List.of("role 'web' is durable only for HTTP through the gateway",
                "role 'mailer' shares a durable volume, but nothing waits for its own writes",
                "role 'db' has a volume that is not durable"),
                warnings.stream().map(warning -> warning.split(";", 2)[0]).toList());
    }

    private static RoleSpec role(String name, RoleKind kind, boolean shared, Durability durability) {
        return new RoleSpec(name, kind, "", Isolation.PROCESS, 1, 1, Map.of(), 1).withOptions(RoleOptions.NONE.withVolumes(
                new VolumeOptions(List.of(new VolumeMount("data", "data", 1, shared, false)), false, "", 0, durability,
                        durability != Durability.OFF)));
    }
}
