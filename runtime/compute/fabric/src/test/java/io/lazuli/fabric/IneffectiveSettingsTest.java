package io.lazuli.fabric;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.fabric.api.BuildOptions;
import io.lazuli.fabric.api.BuildOptions.Variable;
import io.lazuli.fabric.api.Overrides;
import io.lazuli.fabric.api.UpdatePolicy;
import io.lazuli.fabric.api.UpdateService.Change;
import io.lazuli.spec.role.Isolation;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.role.RoleSpec;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class IneffectiveSettingsTest {

    private static final BuildOptions BUILDS = new BuildOptions(true, "", false,
            Map.of("API", Variable.OF_ROLES, "MODE", new Variable(BuildOptions.Source.VALUE, "hunter2")));

    @Test
    void anAddressIsNamedOnlyWhereTheCloudSetsIt() {
        Change change = change(Map.of("*.settings.PORT", "80", "*.secrets.HOST", "host@0", "*.settings.OTHER", "x"));
        RoleSpec worker = role("mail", RoleKind.WORKER, Isolation.PROCESS);
        List<String> warnings =
                IneffectiveSettings.overridden(List.of(role("web", RoleKind.WEB, Isolation.PROCESS), worker), change);
        assertEquals(List.of("the setting HOST has no effect on the web role 'web'",
                "the setting PORT has no effect on the web role 'web'"),
                warnings.stream().map(warning -> warning.split(":", 2)[0]).toList());
        assertEquals(List.of(),
                IneffectiveSettings.overridden(List.of(role("web", RoleKind.WEB, Isolation.NODE), worker), change));
    }

    @Test
    void everyChangeOfAVariableThatBuildsGetAsksForABuild() {
        for (Change change : List.of(change(Map.of("web.settings.API", "x")), change(Map.of("*.secrets.API", "api@0")),
                change(Map.of(), "*.settings.API"))) {
            assertTrue(IneffectiveSettings.ofBuilds("shop", BUILDS, change).getFirst()
                    .endsWith("\n  lazuli deploy . --name shop"));
        }
        assertEquals(List.of(), IneffectiveSettings.ofBuilds("shop", BUILDS, change(Map.of("*.settings.OTHER", "x"))));
    }

    @Test
    void aValueOfBuildsAloneNeedsItsFlag() {
        String warning = IneffectiveSettings.ofBuilds("shop", BUILDS, change(Map.of("*.settings.MODE", "hunter3"))).getFirst();
        assertTrue(warning.endsWith("lazuli deploy . --name shop --build-set MODE"), warning);
        assertFalse(warning.contains("hunter"), warning);
    }

    private static RoleSpec role(String name, RoleKind kind, Isolation isolation) {
        return new RoleSpec(name, kind, "", isolation, 1, 1, Map.of(), 1);
    }

    private static Change change(Map<String, String> values, String... unset) {
        return new Change("", new Overrides(values, true), Set.of(unset), false, UpdatePolicy.DEFAULT);
    }
}
