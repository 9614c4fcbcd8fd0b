package io.lazuli.storage.store.disk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class LeadershipBanTest {

    @Test
    void holdsUntilEachCauseHasLiftedItsOwnAndTellsEachChangeOnce() {
        LeadershipBan ban = new LeadershipBan();
        AtomicInteger changes = new AtomicInteger();
        ban.onChange(changes::incrementAndGet);
        assertFalse(ban.isImposed());

        ban.impose("disk", "its disk is full");
        ban.impose("clock", "its clock is wrong");
        ban.impose("clock", "its clock is wrong");
        assertEquals(List.of("its clock is wrong", "its disk is full"), ban.reasons());

        ban.lift("disk");
        ban.lift("disk");
        assertTrue(ban.isImposed());

        ban.lift("clock");
        assertFalse(ban.isImposed());
        assertEquals(4, changes.get());
    }
}
