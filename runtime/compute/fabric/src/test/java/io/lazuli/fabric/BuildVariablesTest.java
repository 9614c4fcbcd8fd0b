package io.lazuli.fabric;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.fabric.api.BuildOptions;
import io.lazuli.fabric.api.BuildOptions.Source;
import io.lazuli.fabric.api.BuildOptions.Variable;
import io.lazuli.fabric.api.FabricException;
import io.lazuli.fabric.api.Overrides;
import io.lazuli.fabric.api.UpdatePolicy;
import io.lazuli.fabric.api.UpdateService.Change;
import io.lazuli.fabric.deployment.Version;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class BuildVariablesTest {

    private static final BuildOptions MARKED = new BuildOptions(true, "", false, Map.of("A", Variable.OF_ROLES));

    @Test
    void aBuildGetsOnlyWhatIsMarkedAsTheDeployWillSetIt() {
        assertEquals(Map.of("A", new Variable(Source.VALUE, "new")),
                resolved(Map.of("*.secrets.A", "old@1", "*.settings.B", "b"), Map.of("*.settings.A", "new"), Set.of()));
        assertEquals(Map.of("A", new Variable(Source.SECRET, "key")),
                resolved(Map.of("web.secrets.A", "key@3"), Map.of(), Set.of()));
    }

    @Test
    void aMissingOrAmbiguousValueIsRefused() {
        assertTrue(assertThrows(FabricException.class,
                () -> resolved(Map.of("*.secrets.A", "key@1"), Map.of(), Set.of("*.settings.A")))
                .getMessage().contains("has no value"));
        Map<String, String> differing = Map.of("web.settings.A", "1", "mail.settings.A", "2");
        assertTrue(assertThrows(FabricException.class, () -> resolved(differing, Map.of(), Set.of()))
                .getMessage().contains("differs between the roles mail, web"));
        assertEquals("3", resolved(differing, Map.of("*.settings.A", "3"), Set.of()).get("A").text());
    }

    private static Map<String, Variable> resolved(Map<String, String> live, Map<String, String> given, Set<String> unset) {
        return BuildVariables.resolved(MARKED, new Version(1, "a", List.of(), new Overrides(live, true), 1, Map.of(), Map.of()),
                new Change("", new Overrides(given, true), unset, false, UpdatePolicy.DEFAULT));
    }
}
