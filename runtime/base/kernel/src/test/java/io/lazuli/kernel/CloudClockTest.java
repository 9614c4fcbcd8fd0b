package io.lazuli.kernel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.kernel.CloudClock.Reading;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class CloudClockTest {

    private static final long NOW = 1_800_000_000_000L;
    private static final long SECOND = 1_000;
    private static final long HOUR = 3_600_000;
    private static final long DAY = TimeMemory.DAY_MILLIS;
    private static final long MONTH = 30 * DAY;

    private final ManualClock machine = new ManualClock(NOW);

    @Test
    void aClockThatIsFarFromTheMajoritysIsNotFollowed() {
        CloudClock clock = restarted(settled(), MONTH);
        clock.adjust(others(0, 0), 3);
        assertEquals(NOW, clock.epochMillis());
        assertEquals(OptionalLong.of(MONTH), clock.wrongByMillis());
        assertEquals(NOW, clock.settledMillis(), "the others' time has gone on");

        machine.jumpTo(NOW);
        clock.adjust(others(0, 0), 3);
        assertTrue(clock.wrongByMillis().isEmpty());
        assertEquals(NOW, clock.epochMillis());
    }

    @Test
    void aNodeFollowsItsOwnClockAsLongAsItAgrees() {
        CloudClock clock = restarted(settled(), 0);
        clock.adjust(others(300, 20_000), 3);
        assertEquals(NOW, clock.epochMillis());
        assertTrue(clock.wrongByMillis().isEmpty());
    }

    @Test
    void whatTheMajoritySaidHoldsWhenItIsGone() {
        CloudClock clock = restarted(settled(), MONTH);
        clock.adjust(others(0, 0), 3);
        machine.advanceMillis(SECOND);
        clock.adjust(others(0), 3);
        machine.advanceMillis(SECOND);
        clock.adjust(List.of(), 3);
        assertEquals(NOW + 2 * SECOND, clock.epochMillis());
        assertEquals(OptionalLong.of(MONTH), clock.wrongByMillis());
    }

    @Test
    void twoThatDifferAreNoMajority() {
        CloudClock clock = restarted(settled(), MONTH);
        clock.adjust(others(0), 2);
        assertEquals(NOW + MONTH, clock.epochMillis());
        assertTrue(clock.wrongByMillis().isEmpty());
        assertEquals(OptionalLong.of(MONTH), clock.disputedByMillis());
        assertEquals(NOW, clock.settledMillis());
        for (long gone = 0; gone < 3 * DAY; gone += 60 * SECOND) {
            machine.advanceMillis(60 * SECOND);
            clock.adjust(others(0), 2);
        }
        assertEquals(NOW + 3 * DAY, clock.settledMillis(), "what has ended by both clocks");
    }

    @Test
    void aNodeThatComesBackGoesByWhoWasInTheMajority() {
        CloudClock left = restarted(settled(), 0);
        left.adjust(others(0), 2);
        left.adjust(List.of(), 1);
        CloudClock back = restarted(settled(), MONTH);
        back.adjust(List.of(new Reading(NOW, left.agreedMillis(), NOW)), 2);
        assertEquals(NOW, back.epochMillis());
        assertEquals(OptionalLong.of(MONTH), back.wrongByMillis());
        assertEquals(NOW, back.agreedMillis());
    }

    @Test
    void whoFollowsAJumpOfItsOwnClockKnowsNoMajoritysTime() {
        CloudClock clock = restarted(settled(), 0);
        assertEquals(0, clock.agreedMillis());
        clock.adjust(others(0), 2);
        assertEquals(NOW, clock.agreedMillis());
        machine.jumpTo(NOW + MONTH);
        clock.adjust(List.of(), 1);
        assertEquals(0, clock.agreedMillis());
    }

    @Test
    void whatEndsByAJumpOverARestartIsHeldForADay() {
        CloudClock clock = restarted(settled(), MONTH);
        assertEquals(NOW + MONTH, clock.epochMillis(), "dates follow at once");
        assertEquals(NOW, clock.settledMillis());
        assertEquals(NOW + MONTH, clock.steadySinceMillis());
        run(clock, DAY - HOUR);
        assertEquals(NOW, clock.settledMillis());
        run(clock, HOUR);
        assertEquals(NOW + MONTH + DAY, clock.settledMillis());
    }

    @Test
    void aRunningClockThatJumpsIsHeldToo() {
        CloudClock clock = restarted(settled(), 0);
        run(clock, HOUR);
        machine.jumpTo(NOW + MONTH);
        clock.adjust(List.of(), 1);
        assertEquals(NOW + MONTH, clock.epochMillis());
        assertEquals(NOW + HOUR, clock.settledMillis());
    }

    @Test
    void aClockThatIsSetRightIsRightAtOnce() {
        CloudClock wrong = restarted(settled(), MONTH);
        run(wrong, HOUR);
        CloudClock clock = restarted(wrong.memory(), -MONTH);
        assertEquals(NOW + HOUR, clock.epochMillis());
        assertEquals(NOW, clock.settledMillis(), "nothing ended by the jump");
        run(clock, DAY - HOUR);
        assertEquals(NOW + DAY, clock.settledMillis());
    }

    @Test
    void aCloudThatWasFoundedWithAWrongClockGetsTheRightDateAtOnce() {
        machine.jumpTo(NOW + MONTH);
        CloudClock wrong = new CloudClock(machine, TimeMemory.ofFounder(NOW + MONTH));
        run(wrong, HOUR);
        assertEquals(NOW + HOUR, restarted(wrong.memory(), -MONTH).epochMillis());
    }

    @Test
    void wrongStartsOfSeveralEveningsDoNotMakeADay() {
        TimeMemory memory = settled();
        for (int evening = 0; evening < 5; evening++) {
            CloudClock clock = restarted(memory, 2 * DAY);
            run(clock, HOUR);
            assertEquals(NOW, clock.settledMillis());
            memory = clock.memory();
        }
    }

    @Test
    void aMachineThatIsOffEveryNightGetsOn() {
        TimeMemory memory = settled();
        long settledMillis = 0;
        for (int day = 0; day < 40; day++) {
            CloudClock clock = restarted(memory, 16 * HOUR);
            run(clock, 8 * HOUR);
            settledMillis = clock.settledMillis();
            assertTrue(clock.epochMillis() - settledMillis <= 4 * DAY);
            memory = clock.memory();
        }
        assertTrue(settledMillis > NOW + 30 * DAY);
    }

    @Test
    void aNodeThatWasOffAloneTakesOverWhatTheOthersKnow() {
        CloudClock clock = restarted(settled(), MONTH);
        clock.adjust(others(MONTH, MONTH), 3);
        assertEquals(NOW + MONTH, clock.settledMillis());
        assertTrue(clock.memory().jumps().isEmpty());
    }

    @Test
    void aNewNodeHoldsWhatTheOthersHold() {
        CloudClock clock = new CloudClock(machine, TimeMemory.unknown(NOW));
        assertEquals(0, clock.settledMillis());
        clock.adjust(List.of(new Reading(NOW, 0, NOW - MONTH), new Reading(NOW, 0, NOW - MONTH)), 3);
        assertEquals(NOW - MONTH, clock.settledMillis());
    }

    @Test
    void aClockBehindWhatIsCertainIsNotFollowedForTenMinutes() {
        CloudClock clock = restarted(settled(), -MONTH);
        assertEquals(NOW, clock.epochMillis());
        assertTrue(clock.isBehindMemory());
        run(clock, 60 * SECOND);
        assertEquals(NOW + 60 * SECOND, clock.epochMillis());
        machine.jumpTo(NOW + 2 * HOUR);
        clock.adjust(List.of(), 1);
        assertEquals(NOW + 2 * HOUR, clock.epochMillis());
        assertFalse(clock.isBehindMemory());

        CloudClock unattended = restarted(settled(), -MONTH);
        run(unattended, CloudClock.MAX_BEHIND_MILLIS);
        assertEquals(machine.epochMillis(), unattended.epochMillis());
    }

    @Test
    void whatIsUnderWayWhenTheDateJumpsEndsWhenItWouldHave() {
        for (long jump : new long[] {MONTH, -MONTH}) {
            CloudClock clock = new CloudClock(machine, TimeMemory.ofFounder(machine.epochMillis()));
            long ends = clock.epochMillis() + 60 * SECOND;
            machine.advanceMillis(20 * SECOND);
            machine.jumpTo(machine.epochMillis() + jump);
            clock.adjust(List.of(), 1);
            assertEquals(clock.epochMillis() + 40 * SECOND, clock.recentStep().moved(ends));
            assertEquals(ends - HOUR, clock.recentStep().moved(ends - HOUR), "that was over");
            machine.advanceMillis(121 * SECOND);
            assertEquals(ends, clock.recentStep().moved(ends));
        }
    }

    @Test
    void memorySurvivesAsText() {
        TimeMemory memory = restarted(settled(), MONTH).memory();
        assertEquals(1, memory.jumps().size());
        assertEquals(memory, TimeMemory.parse(memory.text() + "something newer\n"));
    }

    /** Of a node that has run for days. */
    private static TimeMemory settled() {
        return new TimeMemory(10 * DAY, NOW, List.of());
    }

    private CloudClock restarted(TimeMemory memory, long clockJumpMillis) {
        machine.jumpTo(machine.epochMillis() + clockJumpMillis);
        return new CloudClock(machine, memory);
    }

    private void run(CloudClock clock, long millis) {
        for (long gone = 0; gone < millis; gone += 60 * SECOND) {
            machine.advanceMillis(60 * SECOND);
            clock.adjust(List.of(), 1);
        }
    }

    /** Others whose clocks are ahead of {@link #NOW} by so much, and who hold nothing. */
    private List<Reading> others(long... aheadMillis) {
        long now = NOW + machine.nanos() / 1_000_000;
        return Arrays.stream(aheadMillis).mapToObj(ahead -> new Reading(now + ahead, 0, now + ahead)).toList();
    }
}
