package io.lazuli.service.periodic;

import static io.lazuli.service.periodic.FailureStreak.Report.INFO;
import static io.lazuli.service.periodic.FailureStreak.Report.NOTHING;
import static io.lazuli.service.periodic.FailureStreak.Report.WARNING;
import static io.lazuli.service.periodic.FailureStreak.WARN_AFTER_NANOS;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class FailureStreakTest {

    private final FailureStreak streak = new FailureStreak();

    @Test
    void aCloudThatIsAwayIsNotedOnceAndWarnedOfOnceAfterAMinute() {
        assertEquals(List.of(INFO, NOTHING, WARNING, NOTHING),
                Stream.of(0L, WARN_AFTER_NANOS - 1, WARN_AFTER_NANOS, 2 * WARN_AFTER_NANOS)
                        .map(nanos -> streak.failed(true, nanos)).toList());
    }

    @Test
    void aFaultIsWarnedOfAtOnceAndAgainAfterASuccess() {
        assertEquals(List.of(WARNING, NOTHING), List.of(streak.failed(false, 0), streak.failed(false, 1)));
        streak.succeeded();
        assertEquals(WARNING, streak.failed(false, 2));
    }
}
