package io.lazuli.fabric;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.fabric.api.Overrides;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.role.delivery.QueueOptions;
import io.lazuli.spec.role.Isolation;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.role.RoleOptions;
import io.lazuli.spec.role.RoleSpec;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class DeployablePackageTest {

    @Test
    void aWorkflowRoleWaitsForItsFormatLevelAndSaysSo() {
        DeployablePackage checked = new DeployablePackage("digest", List.of(new RoleSpec("order", RoleKind.WORKFLOW, "a.Order",
                Isolation.SERVICE, 64, 5, Map.of(), 1, RoleOptions.NONE.with("maxSteps", 3))), Overrides.NONE);

        assertEquals(FormatLevel.WORKFLOWS, checked.formatLevel());
        assertEquals("roles of kind workflow, which need format level 10", checked.feature());
    }

    @Test
    void theKeyHoldOnExceptionWaitsForItsFormatLevelAndSaysSo() {
        DeployablePackage checked = new DeployablePackage("digest", List.of(new RoleSpec("order", RoleKind.WORKFLOW, "a.Order",
                Isolation.SERVICE, 64, 5, Map.of(), 1, RoleOptions.NONE.with("holdsOnException", true))), Overrides.NONE);

        assertEquals(FormatLevel.REWIND, checked.formatLevel());
        assertEquals("the key hold-on-exception, which needs format level 21", checked.feature());
    }

    @Test
    void theKeyBlobsWaitsForItsFormatLevelAndSaysSo() {
        RoleOptions options = RoleOptions.NONE.with("queue", new QueueOptions("", 1, 1, false, 0, 5_000, "pictures"));
        DeployablePackage checked = new DeployablePackage("digest", List.of(
                new RoleSpec("work", RoleKind.QUEUE, "a.Work", Isolation.SERVICE, 64, 5, Map.of(), 1, options)), Overrides.NONE);

        assertEquals(FormatLevel.SYNC, checked.formatLevel());
        assertEquals("the key blobs, which needs format level 17", checked.feature());
    }
}
