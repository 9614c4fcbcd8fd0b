package io.lazuli.cli.demo;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class ProofTest {

    @Test
    void programsGetWhatPeopleSee() throws IOException {
        WordTotals totals = WordTotals.parse("be\t2\nor\t1\n");
        Proof proof = new Proof(totals, totals, 3, 3, 1, "node-2", OptionalLong.of(6_500), OptionalLong.empty());
        assertEquals(new ObjectMapper().readTree("""
                {"equal":true,"linesFed":3,"linesCounted":3,"duplicates":1,"killedNode":"node-2","queuesRecoveredMillis":6500,
                 "words":[{"word":"be","cloud":2,"file":2},{"word":"or","cloud":1,"file":1}]}"""),
                new ObjectMapper().readTree(proof.json().toString()));
    }

    @Test
    void aWordThatOnlyTheCloudHasIsADifference() {
        Proof proof = new Proof(
                WordTotals.parse("be\t2\nor\t1\n"), WordTotals.parse("be\t2\n"), 3, 3, 0, "node-2",
                OptionalLong.empty(), OptionalLong.empty());
        assertFalse(proof.holds());
    }
}
