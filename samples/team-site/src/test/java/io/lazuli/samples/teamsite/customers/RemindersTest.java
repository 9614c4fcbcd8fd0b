package io.lazuli.samples.teamsite.customers;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.samples.teamsite.base.Settings;
import java.time.Clock;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RemindersTest {
    private static String lastDay(String zone, String now) {
        Clock clock = new Settings("site", Map.of("TIME_ZONE", zone)).clock();
        return Reminders.days(Clock.fixed(Instant.parse(now), clock.getZone())).getLast().toString();
    }

    @Test
    void aReminderComesWhenItsDayBeginsInTheZoneOfTheOffice() {
        assertEquals("2030-01-30", lastDay("Europe/Berlin", "2030-01-30T22:59:59Z"));
        assertEquals("2030-01-31", lastDay("Europe/Berlin", "2030-01-30T23:00:00Z"));
        assertEquals("2030-01-30", lastDay("", "2030-01-30T23:00:00Z"));
        assertEquals("2030-01-30", lastDay("America/New_York", "2030-01-31T04:59:59Z"));
    }
}
