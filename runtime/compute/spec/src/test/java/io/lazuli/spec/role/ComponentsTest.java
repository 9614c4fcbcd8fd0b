package io.lazuli.spec.role;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import org.junit.jupiter.api.Test;

class ComponentsTest {

    @Test
    void aPathLeadsToTheValueAndTheTypeOfANestedComponent() {
        assertEquals("UTC", Components.get(RoleOptions.NONE, "job.timeZone"));
        assertEquals("java.util.List<java.lang.String>",
                Components.typeOf(RoleOptions.class, "entity.httpCommands").getTypeName());
    }

    @Test
    void aCopyDiffersOnlyAtThePath() {
        assertEquals(new Sizing(ScaleRule.NONE, new Resources(256, 0), true),
                Components.with(new Sizing(ScaleRule.NONE, Resources.NONE, true), "resources.memoryMib", 256));
    }

    @Test
    void aConstantMayBeGivenByItsName() {
        assertEquals(HttpProtocol.GRPC, Components.with(WebOptions.NONE, "protocol", "GRPC").protocol());
        assertEquals(HttpProtocol.GRPC, Components.with(WebOptions.NONE, "protocol", HttpProtocol.GRPC).protocol());
    }

    @Test
    void unknownNamesAndValuesOfOtherTypesAreRefused() {
        assertThrows(IllegalArgumentException.class, () -> Components.get(RoleOptions.NONE, "job.tries"));
        assertThrows(IllegalArgumentException.class, () -> Components.typeOf(RoleOptions.class, "jobs.retries"));
        assertThrows(IllegalArgumentException.class, () -> Components.with(RoleOptions.NONE, "job.retries", List.of()));
        assertThrows(IllegalArgumentException.class, () -> Components.with(WebOptions.NONE, "protocol", "SPDY"));
    }
}
