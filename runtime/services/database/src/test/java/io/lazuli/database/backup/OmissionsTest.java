package io.lazuli.database.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.testsupport.TestSeed;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

class OmissionsTest {

    private static final long SEED = TestSeed.get();
    private static final String SUMMARY = "pg_restore: warning: errors ignored on restore: ";
    private static final String ERRORS = """
            pg_restore: error: COPY failed for table "t": ERROR:  new row violates a check
            CONTEXT:  COPY t, line 1: "1"
            pg_restore: error: could not execute query: ERROR:  could not create unique index "k"
            DETAIL:  Key (a)=(1) is duplicated.
            Command was: ALTER TABLE ONLY public.t
                ADD CONSTRAINT k UNIQUE (a);


            """;

    @Test
    void eachFailureIsOneLineWithItsStatement() {
        assertEquals(Optional.of(List.of("COPY failed for table \"t\": new row violates a check",
                "ALTER TABLE ONLY public.t ADD CONSTRAINT k UNIQUE (a): could not create unique index \"k\""
                        + " DETAIL: Key (a)=(1) is duplicated.")), Omissions.of(ERRORS + SUMMARY + 2));
    }

    @Test
    void aProgramThatHasGivenUpHasNoList() {
        assertEquals(Optional.empty(), Omissions.of(ERRORS + "pg_restore: error: could not read from input file: end of file"));
    }

    @Test
    void theListIsLimitedAndNeverEmptyWhereverTheErrorsAreCut() {
        Random random = new Random(SEED);
        for (int round = 0; round < 200; round++) {
            int pairs = 1 + random.nextInt(Omissions.MAX_LISTED);
            String errors = ERRORS.repeat(pairs);
            List<String> lines =
                    Omissions.of(errors.substring(0, random.nextInt(errors.length())) + SUMMARY + 2 * pairs).orElseThrow();
            assertTrue(!lines.isEmpty() && lines.size() <= Omissions.MAX_LISTED + 1
                    && lines.stream().noneMatch(line -> line.contains("\n")), "-Dlazuli.seed=" + SEED);
        }
    }
}
