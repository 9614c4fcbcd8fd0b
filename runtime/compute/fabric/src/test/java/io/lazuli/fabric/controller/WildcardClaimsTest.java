package io.lazuli.fabric.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.fabric.api.CustomHost;
import io.lazuli.fabric.api.Quotas;
import io.lazuli.fabric.deployment.Footprint;
import io.lazuli.spec.instance.Tenancy;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WildcardClaimsTest {

    private final ProjectAdmission admission = new ProjectAdmission("", Duration.ofMinutes(1));

    @ParameterizedTest
    @CsvSource({"*.example.org, a.b.example.org", "a.example.org, *.example.org", "*.a.example.org, *.example.org"})
    void twoProjectsNeverClaimAWildcardAndAHostBelowIt(String first, String second) {
        assertTrue(admits("shop", "blue", first));

        assertFalse(admits("blog", "green", second));
        assertEquals(List.of(new CustomHost(first, "shop", "blue")), admission.customHosts(List.of(), 0));
        assertTrue(admits("docs", "blue", second));
    }

    private boolean admits(String name, String project, String host) {
        Footprint after = new Footprint(new Tenancy(project, "", false), 0, 0, Set.of(host), List.of(), Set.of(host));
        return admission.admit(new Controller.Growth(name, Optional.of(name), 0, after.within("none"), after, Quotas.NONE),
                List.of(), 0).isEmpty();
    }
}
