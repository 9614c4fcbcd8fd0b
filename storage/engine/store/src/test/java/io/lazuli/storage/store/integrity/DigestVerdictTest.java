package io.lazuli.storage.store.integrity;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

class DigestVerdictTest {

    @Test
    void onlyAMajorityOfAllVotersOutvotesAReplica() {
        assertEquals(DigestVerdict.OUTVOTED, DigestVerdict.of("a", List.of("b", "b"), 3));
        assertEquals(DigestVerdict.DISPUTED, DigestVerdict.of("a", List.of("b", "b"), 5));
        assertEquals(DigestVerdict.DISPUTED, DigestVerdict.of("a", List.of("b", "c"), 3));
        assertEquals(DigestVerdict.DISPUTED, DigestVerdict.of("a", List.of("b"), 2));
    }

    @Test
    void silenceIsNoDifference() {
        assertEquals(DigestVerdict.UNKNOWN, DigestVerdict.of("a", List.of(), 3));
        assertEquals(DigestVerdict.AGREED, DigestVerdict.of("a", List.of("a"), 3));
        assertEquals(DigestVerdict.AGREED, DigestVerdict.of("a", List.of("b", "a"), 3));
    }
}
