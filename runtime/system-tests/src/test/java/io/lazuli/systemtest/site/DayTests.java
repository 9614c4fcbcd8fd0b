package io.lazuli.systemtest.site;

import org.junit.jupiter.api.Test;

/** The office's day, while nothing fails. */
abstract class DayTests extends OfficeDayTests {

    @Test
    void twoColleaguesAndACustomerGetThroughADay() {
        live("Nursery", () -> {});
        checkTheEvening(bob, eve);
    }
}
