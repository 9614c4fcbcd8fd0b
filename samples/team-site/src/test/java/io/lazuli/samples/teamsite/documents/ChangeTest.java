package io.lazuli.samples.teamsite.documents;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ChangeTest {

    private static final OffsetDateTime THEN = OffsetDateTime.parse("2030-01-31T12:00:00Z");
    private static final Instant LATER = THEN.toInstant().plusSeconds(60);

    @Test
    void theSameBytesAreNoNewContentWhateverTheirEtag() {
        assertEquals(Change.NONE, change(known("", false), blob("first", 5, "", LATER), true));
        assertEquals(Change.TOUCHED, change(known("a", false), blob("second", 5, "a", LATER), true));
        assertEquals(Change.RETURNED, change(known("a", true), blob("second", 5, "a", LATER), true));
    }

    @Test
    void otherBytesAreNewContent() {
        assertEquals(Change.ADDED, change(Optional.empty(), blob("first", 5, "a", LATER), false));
        assertEquals(Change.ADDED, change(known("a", true), blob("second", 5, "b", LATER), false));
        assertEquals(Change.REWRITTEN, change(known("a", false), blob("second", 5, "b", LATER), false));
        assertEquals(Change.REWRITTEN, change(known("a", false), blob("second", 6, "a", LATER), false));
    }

    @Test
    void withoutADigestAVersionOrAnEarlierTimeTellsOfOtherBytes() {
        assertEquals(Change.TOUCHED, change(known("", false), blob("second", 5, "", LATER), false));
        assertEquals(Change.REWRITTEN, change(known("", false), blob("second", 5, "", LATER), true));
        assertEquals(Change.REWRITTEN, change(known("", false), blob("restored", 5, "", LATER.minusSeconds(600)), false));
    }

    @Test
    void aDeletionCountsOnce() {
        assertEquals(Change.DELETED, change(known("a", false), Optional.empty(), false));
        assertEquals(Change.NONE, change(known("a", true), Optional.empty(), false));
        assertEquals(Change.NONE, change(Optional.empty(), Optional.empty(), false));
    }

    @Test
    void aCopyCountsOnlyWhenItIsWhole() {
        Optional<Blob> pending = Optional.of(new Blob("second", 0, "", LATER, Map.of(), Blob.State.COPYING, false, true));
        assertEquals(Change.NONE, change(Optional.empty(), pending, true));
        assertEquals(Change.NONE, change(known("a", false), pending, true));
    }

    private static Change change(Optional<Document> known, Optional<Blob> now, boolean replaced) {
        return Change.between(known, now, () -> replaced);
    }

    private static Optional<Document> known(String md5, boolean deleted) {
        return Optional.of(new Document(1, 1, "a.txt", "first", 5, md5, THEN, THEN, "Ada", 1, 0, deleted ? THEN : null, "", null,
                0, "", false));
    }

    private static Optional<Blob> blob(String etag, long size, String md5, Instant writtenAt) {
        return Optional.of(new Blob(etag, size, md5, writtenAt, Map.of(), Blob.State.WHOLE, false, false));
    }
}
