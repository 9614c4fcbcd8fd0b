package io.lazuli.image.store;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.lazuli.api.ApiException;
import io.lazuli.packing.image.Blob;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ImageQuotaTest {

    private static final Blob BASE = new Blob("base", 60);
    private static final Blob TOP = new Blob("top", 40);
    private static final Blob OTHER = new Blob("other", 1);

    @Test
    void eachBlobCountsOnceUpToTheLastByte() {
        assertDoesNotThrow(() -> check(100, List.of(BASE, TOP, TOP), List.of(BASE, TOP)));
        assertEquals(409, assertThrows(ApiException.class, () -> check(99, List.of(BASE, TOP), List.of())).status());
    }

    @Test
    void whatTheProjectHasPassesAlsoBeyondItsQuota() {
        assertDoesNotThrow(() -> check(1, List.of(BASE), List.of(TOP)));
    }

    @Test
    void aRequestThatFailsOnlyByTheClaimsOfOthersIsToBeRepeated() {
        assertEquals(503, assertThrows(ApiException.class, () -> check(100, List.of(TOP), List.of(OTHER))).status());
    }

    private static void check(long limitBytes, List<Blob> wanted, List<Blob> claimed) {
        ImageQuota.check("blue", limitBytes, Set.of(BASE), wanted, claimed);
    }
}
