package io.lazuli.storage.partition.routing;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class SilentGroupsTest {

    private static final long SILENCE = TimeUnit.MILLISECONDS.toNanos(SilentGroups.SILENCE_MILLIS);

    private final SilentGroups groups = new SilentGroups();

    @Test
    void onlySoManyWaitForAGroupThatSaysNothing() {
        fill();
        assertTrue(groups.begins(1, SILENCE - 1), "it may just be slow");
        assertFalse(groups.begins(1, SILENCE));
        assertTrue(groups.begins(2, SILENCE), "another group");
    }

    @Test
    void aBurstIsNoSilence() {
        assertTrue(groups.begins(1, -SILENCE));
        fill();
        assertTrue(groups.begins(1, 0));
    }

    @Test
    void aGroupThatAnswersTakesAsManyAsCome() {
        fill();
        groups.ended(1, true, SILENCE);
        assertTrue(groups.begins(1, SILENCE));
        assertTrue(groups.begins(1, 2 * SILENCE - 1));
        groups.ended(1, false, 2 * SILENCE);
        assertFalse(groups.begins(1, 2 * SILENCE), "the end of a wait is no answer");
    }

    @Test
    void silentGroupsShareTheLimit() {
        for (int i = 0; i < SilentGroups.MAX_WAITING; i++) {
            assertTrue(groups.begins(1 + i % 4, 0));
        }
        assertFalse(groups.begins(1, SILENCE));
        assertFalse(groups.begins(2, SILENCE));
        assertTrue(groups.begins(5, SILENCE));
    }

    private void fill() {
        for (int i = 0; i < SilentGroups.MAX_WAITING; i++) {
            assertTrue(groups.begins(1, 0));
        }
    }
}
