package io.lazuli.fabric;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.lazuli.fabric.api.FabricException;
import io.lazuli.fabric.api.Overrides;
import io.lazuli.fabric.api.Samples;
import io.lazuli.fabric.api.UpdatePolicy;
import io.lazuli.fabric.api.UpdateService;
import io.lazuli.fabric.deployment.VersionSpec;
import io.lazuli.spec.conf.PackageManifest;
import io.lazuli.spec.role.Isolation;
import io.lazuli.spec.role.Resources;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.role.RoleManifest;
import io.lazuli.spec.role.RoleSpec;
import io.lazuli.spec.role.ScaleRule;
import io.lazuli.spec.role.Sizing;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class RoleValuesTest {

    private static final PackageManifest PACKAGE = new PackageManifest(List.of(new RoleManifest(
            "counter", RoleKind.WORKER, "t.T", 2, Isolation.SERVICE, 128, 0, Map.of("queue", "jobs"), Set.of())), "");
    private static final Map<String, String> BY_HAND = Map.of("counter.instances", "5", "counter.settings.queue", "lines");

    private static Map<String, String> carried(Map<String, String> earlier, boolean reset, String... unset) {
        UpdateService.Change change = new UpdateService.Change("", Overrides.NONE, Set.of(unset), reset, UpdatePolicy.DEFAULT);
        return RoleValues.carriedOver(new Overrides(earlier, true), PACKAGE, change).values();
    }

    @Test
    void whatAnEarlierReleaseStoredMergedIsToldApartByItsPackage() {
        VersionSpec stored = Samples.deployed("words", Samples.role("counter", 5)).current().spec();
        assertEquals(new Overrides(BY_HAND, true), RoleValues.inferred(stored, PACKAGE));
        VersionSpec untouched = new VersionSpec("", RoleValues.roles(PACKAGE, Overrides.NONE), Overrides.UNKNOWN);
        assertEquals(Overrides.NONE, RoleValues.inferred(untouched, PACKAGE));
    }

    @Test
    void overridesStayUnlessTheyAreDroppedOrFitNoRole() {
        assertEquals(BY_HAND, carried(BY_HAND, false));
        assertEquals(Map.of(), carried(BY_HAND, true));
        assertEquals(Map.of("counter.instances", "5"), carried(BY_HAND, false, "counter.settings.queue"));
        assertEquals(Map.of(), carried(Map.of("gone.instances", "1", "counter.routes", "/api"), false));
        assertThrows(FabricException.class, () -> carried(BY_HAND, false, "counter.settings.qeue"));
    }

    @Test
    void aKeyOfABlockIsTakenBackByItsShortNameUnlessASettingHasThatName() {
        Map<String, String> keys = Map.of("counter.keys.scale.min", "2", "counter.keys.scale.max", "5");
        assertEquals(Map.of("counter.keys.scale.min", "2"), carried(keys, false, "counter.settings.scale.max"));
        assertEquals(Map.of(), carried(keys, false, "counter.settings.scale"));
        assertEquals(Map.of("counter.keys.scale.max", "5"), carried(
                Map.of("counter.keys.scale.max", "5", "counter.settings.scale.max", "1"), false, "counter.settings.scale.max"));
    }

    @Test
    void onlyACountThatPausesARuleIsWarnedOf() {
        RoleSpec plain = Samples.role("counter", 5);
        RoleSpec ruled = new RoleSpec(plain.name(), plain.kind(), plain.roleClass(), plain.isolation(), plain.memoryMib(), 0,
                Map.of(), 5, plain.options().with("sizing",
                        new Sizing(new ScaleRule(1, 9, 0, "", 0, 0, 70, "", "UTC", 1_000), new Resources(0, 0), false)));
        assertEquals(List.of("the count of role 'counter' pauses its scale rule; 'lazuli scale words counter --auto' resumes it"),
                paused(ruled, Map.of("counter", 5)));
        assertEquals(List.of(), paused(ruled, Map.of("other", 5)));
        assertEquals(List.of(), paused(plain, Map.of("counter", 5)));
    }

    private static List<String> paused(RoleSpec role, Map<String, Integer> counts) {
        return RoleValues.pausedRules("words", new VersionSpec("", List.of(role), Overrides.NONE),
                new UpdateService.Change("", Overrides.ofCounts(counts), Set.of(), false, UpdatePolicy.DEFAULT));
    }
}
