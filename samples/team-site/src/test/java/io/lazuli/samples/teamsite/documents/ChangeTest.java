package io.lazuli.samples.teamsite.documents;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ChangeTest {

    private static final OffsetDateTime THEN = OffsetDateTime.parse("2030-01-31T12:00:00Z");
    private static final Instant LATER = THEN.toInstant().plusSeconds(60);
    private static final Provenance FILE = Provenance.of("a.txt", Map.of("FileId", "1")::get);

    @Test
    void theSameBytesAreNoNewContentWhateverTheirEtag() {
        assertEquals(Change.NONE, change(known(""), blob("first", 5, "", LATER), true));
        assertEquals(Change.TOUCHED, change(known("a"), blob("second", 5, "a", LATER), true));
    }

    @Test
    void otherBytesAreNewContent() {
        assertEquals(Change.REWRITTEN, change(known("a"), blob("second", 5, "b", LATER), false));
        assertEquals(Change.REWRITTEN, change(known("a"), blob("second", 6, "a", LATER), false));
    }

    @Test
    void withoutADigestAVersionOrAnEarlierTimeTellsOfOtherBytes() {
        assertEquals(Change.TOUCHED, change(known(""), blob("second", 5, "", LATER), false));
        assertEquals(Change.REWRITTEN, change(known(""), blob("second", 5, "", LATER), true));
        assertEquals(Change.REWRITTEN, change(known(""), blob("restored", 5, "", LATER.minusSeconds(600)), false));
    }

    @Test
    void anEntryWithoutAnIdLearnsIt() {
        assertEquals(Change.TOUCHED, change(known("a", ""), blob("first", 5, "a", LATER), false));
    }

    @Test
    void aCopyCountsOnlyWhenItIsWhole() {
        Blob pending = new Blob("second", 0, "", LATER, Map.of(), Blob.State.COPYING, false, "", FILE);
        assertEquals(Change.NONE, change(known("a"), pending, true));
    }

    private static Change change(Document known, Blob now, boolean replaced) {
        return Change.between(known, now, () -> replaced);
    }

    private static Document known(String md5) {
        return known(md5, "1");
    }

    private static Document known(String md5, String fileId) {
        return new Document(1, 1, "a.txt", "first", 5, md5, THEN, THEN, "Ada", 1, 0, null, "", null, 0, "", false, fileId);
    }

    private static Blob blob(String etag, long size, String md5, Instant writtenAt) {
        return new Blob(etag, size, md5, writtenAt, Map.of(), Blob.State.WHOLE, false, "", FILE);
    }
}
