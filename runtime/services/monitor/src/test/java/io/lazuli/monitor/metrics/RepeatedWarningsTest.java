package io.lazuli.monitor.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.core.spi.FilterReply;
import org.junit.jupiter.api.Test;

class RepeatedWarningsTest {

    private static final String LIBRARY = "org.apache.pekko.cluster.Cluster";

    private final RepeatedWarnings filter = new RepeatedWarnings();

    @Test
    void aLibrarysWarningIsSaidOnceAMinuteWhateverItCounts() {
        assertEquals(FilterReply.NEUTRAL, decide(LIBRARY, Level.WARN, "no 127.0.0.1:1 after [9] tries, 1162 millis", 0));
        assertEquals(FilterReply.DENY, decide(LIBRARY, Level.WARN, "no 127.0.0.1:1 after [10] tries, 1163 millis", 59_999));
        assertEquals(FilterReply.NEUTRAL, decide(LIBRARY, Level.WARN, "no 127.0.0.1:1 after [11] tries, 1164 millis", 60_000));
    }

    @Test
    void whatIsSaidOfAnotherPeerIsAnotherWarning() {
        decide(LIBRARY, Level.WARN, "no answer of 127.0.0.1:25520", 0);
        assertEquals(FilterReply.NEUTRAL, decide(LIBRARY, Level.WARN, "no answer of 127.0.0.1:25620", 1));
    }

    @Test
    void ownWarningsDifferByTheirNumbers() {
        decide("io.lazuli.storage", Level.ERROR, "group 0 has failed", 0);
        assertEquals(FilterReply.NEUTRAL, decide("io.lazuli.storage", Level.ERROR, "group 1 has failed", 1));
        assertEquals(FilterReply.DENY, decide("io.lazuli.storage", Level.ERROR, "group 1 has failed", 2));
    }

    @Test
    void whatIsNoWarningIsNeverLeftOut() {
        decide(LIBRARY, Level.INFO, "joined", 0);
        assertEquals(FilterReply.NEUTRAL, decide(LIBRARY, Level.INFO, "joined", 1));
    }

    private FilterReply decide(String logger, Level level, String text, long atMillis) {
        LoggingEvent event = new LoggingEvent();
        event.setLoggerName(logger);
        event.setLevel(level);
        event.setMessage(text);
        event.setTimeStamp(atMillis);
        return filter.decide(event);
    }
}
