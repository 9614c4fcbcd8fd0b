package io.lazuli.host.sandbox;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;

class AppArmorTest {

    private static final String REFUSED = "tar: trial: Cannot change ownership to uid 34, gid 34: Operation not permitted";
    private static final AppArmor CONFINING = new AppArmor(false, List.of("unconfined", "bwrap//&unpriv_bwrap (enforce)", ""));

    @Test
    void aRefusalNamesTheProfileOrTheRestriction() {
        assertTrue(CONFINING.blame(REFUSED)
                .startsWith("AppArmor confines the node's programs to bwrap//&unpriv_bwrap (" + REFUSED + "); "));
        assertTrue(new AppArmor(true, List.of("unconfined", "", "")).blame("bwrap: setting up uid map: Permission denied")
                .startsWith("AppArmor restricts user namespaces"));
    }

    @Test
    void otherCausesAreNotBlamedOnAppArmor() {
        assertEquals("No space left on device", CONFINING.blame("No space left on device"));
        assertEquals(REFUSED, new AppArmor(false, List.of("unconfined", "bwrap (complain)")).blame(REFUSED));
        assertEquals(REFUSED, new AppArmor(true, List.of("lazuli (enforce)")).blame(REFUSED));
    }
}
