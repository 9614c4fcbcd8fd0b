package io.lazuli.fabric.controller;

import static io.lazuli.fabric.api.Samples.DIGEST;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.spec.packages.PackageSource.Stored;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class UnusedPackagesTest {

    private static final List<Stored> LISTED = List.of(new Stored(DIGEST, "1"));

    private final UnusedPackages unused = new UnusedPackages();

    @Test
    void keepingAPackageBeginsItsGraceAgain() {
        passGrace(LISTED);
        List<Stored> kept = List.of(new Stored(DIGEST, "2"));
        passGrace(kept);
        assertEquals(kept, unused.round(kept, Set.of()));
    }

    @Test
    void needingAPackageBeginsItsGraceAgain() {
        passGrace(LISTED);
        assertEquals(List.of(), unused.round(LISTED, Set.of(DIGEST)));
        passGrace(LISTED);
        assertEquals(LISTED, unused.round(LISTED, Set.of()));
    }

    private void passGrace(List<Stored> listed) {
        for (int round = 0; round < UnusedPackages.ROUNDS_OF_GRACE; round++) {
            assertEquals(List.of(), unused.round(listed, Set.of()));
        }
    }
}
