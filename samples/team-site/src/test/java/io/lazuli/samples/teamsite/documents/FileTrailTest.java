package io.lazuli.samples.teamsite.documents;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.samples.teamsite.documents.FileTrail.BeingSaved;
import io.lazuli.samples.teamsite.documents.FileTrail.Found;
import io.lazuli.samples.teamsite.documents.FileTrail.Gone;
import io.lazuli.testsupport.TestSeed;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FileTrailTest {

    private static final String ADA = "user/ada";
    private static final String BOB = "user/bob";
    private static final String OFFER = "Sales/Offer.xlsx";

    private final RecordedContainer files = new RecordedContainer();
    private final Document offer = newDocument(OFFER);

    @ParameterizedTest
    @ValueSource(ints = {0, 3, 70, 540})
    void aSaveByRenameKeepsTheDocumentAtItsName(int pauseSeconds) {
        Map<String, String> draftsAndAsides = Map.of("Sales/7A1B2C3D", "Sales/34429E5E.tmp", "Sales/20481632", "Sales/AB.TMP",
                "Sales/~WRD0000.tmp", "Sales/~WRL0001.tmp", "Sales/~WRD0002.tmp", "Sales/Backup of Offer.xlk",
                OFFER + ".sb-0a1b2c3d-Xy12Ab/Offer.xlsx", OFFER + ".sb-0a1b2c3d-Zz99Qq", OFFER + ".new", OFFER + "~");
        draftsAndAsides.forEach((draft, aside) -> {
            Document before = files.document(OFFER, true);
            files.put(ADA, draft);
            files.pause(Duration.ofSeconds(pauseSeconds));
            files.move(ADA, OFFER, aside);
            files.pause(Duration.ofSeconds(pauseSeconds));
            assertEquals(new BeingSaved(), files.follow(before), aside);
            files.move(ADA, draft, OFFER);
            assertIsAt(OFFER, before);
            files.pause(Duration.ofSeconds(pauseSeconds));
            files.delete(ADA, aside);
            assertIsAt(OFFER, before);
        });
        assertIsAt(OFFER, offer);
    }

    @Test
    void aSaveThatEndsWhileItsNamesAreReadIsNoDeletion() {
        files.put(ADA, "7A1B2C3D");
        files.move(ADA, OFFER, "1.tmp");
        FileTrail trail = new FileTrail(path -> {
            if (path.equals("1.tmp") && files.has(path)) {
                files.move(ADA, "7A1B2C3D", OFFER);
                files.delete(ADA, path);
            }
            return files.history(path);
        }, Instant.EPOCH);
        assertInstanceOf(Found.class, trail.follow(offer));
    }

    @Test
    void aDocumentWhoseTextIsReadWhileItIsFollowedIsPlannedOnce() {
        Document read = new Document(offer.id(), offer.siteId(), OFFER, offer.etag(), offer.size(), offer.md5(),
                offer.writtenAt(), offer.modifiedAt(), offer.changedBy(), offer.revision(), offer.deletions(), null, "", null,
                offer.readAttempts() + 1, "", false, offer.fileId());
        files.delete(ADA, OFFER);

        assertEquals(Map.of(offer, new FileTrail.Gone(ADA)), new Relocations(null, null, null, null, null, null)
                .plan(null, List.of(offer, read), new FileTrail(files::history, Instant.EPOCH)));
    }

    @Test
    void aDraftThatIsMovedOverTheDocumentOrOntoItsFreedNameIsASave() {
        files.put(ADA, "Sales/lu4711abc.tmp");
        files.move(ADA, "Sales/lu4711abc.tmp", OFFER);
        assertIsAt(OFFER, offer);
        files.put(ADA, "Sales/lu4712abc.tmp");
        files.delete(ADA, OFFER);
        files.pause(Duration.ofMinutes(9));
        files.move(ADA, "Sales/lu4712abc.tmp", OFFER);
        assertIsAt(OFFER, offer);
    }

    @Test
    void aMacSavesUnderTheNameInItsOwnUnicodeForm() {
        Document overview = newDocument("\u00dcbersicht.docx");
        files.put(ADA, "~WRD1.tmp");
        files.move(ADA, overview.path(), "~WRL1.tmp");
        files.move(ADA, "~WRD1.tmp", "U\u0308bersicht.docx");
        assertIsAt("U\u0308bersicht.docx", overview);
    }

    @Test
    void aSaveThatIsGivenUpOrTakenBackLosesNoDocumentAndMakesNone() {
        files.move(ADA, OFFER, "Sales/1.tmp");
        files.pause(FileTrail.SAVE_BY_RENAME);
        assertEquals(new Gone(ADA), files.follow(offer));
        files.move(ADA, "Sales/1.tmp", OFFER);
        assertIsAt(OFFER, offer);
        files.move(ADA, OFFER, "Sales/2.tmp");
        files.put(ADA, OFFER);
        files.move(ADA, "Sales/2.tmp", OFFER);
        assertIsAt(OFFER, offer);
        files.move(ADA, OFFER, "Sales/Offer.bak");
        files.pause(FileTrail.SAVE_BY_RENAME);
        assertIsAt("Sales/Offer.bak", offer);
    }

    @Test
    void aDeletionAndAWriteAreASaveOnlyByOneUserWithinAMinute() {
        for (List<String> authors : List.of(List.of(ADA, BOB), List.of("", ""), List.of("deployment/site", "deployment/site"))) {
            Document before = files.document(OFFER, true);
            files.delete(authors.getFirst(), OFFER);
            files.put(authors.getLast(), OFFER);
            assertEquals(new Gone(authors.getFirst()), files.follow(before));
        }
        Document saved = files.document(OFFER, true);
        files.delete(ADA, OFFER);
        files.put(ADA, OFFER);
        assertIsAt(OFFER, saved);
        files.delete(ADA, OFFER);
        files.pause(Duration.ofSeconds(61));
        files.put(ADA, OFFER + ".crdownload");
        files.move(ADA, OFFER + ".crdownload", OFFER);
        assertEquals(new Gone(ADA), files.follow(saved));
    }

    @Test
    void anotherUsersFileAtTheFreedNameIsNoSave() {
        files.move(ADA, OFFER, "Sales/1.tmp");
        files.put(BOB, OFFER);
        assertEquals(new Gone(ADA), files.follow(offer));
    }

    @Test
    void anotherDocumentThatTakesTheNameIsNoSaveAlsoByWayOfATemporaryName() {
        Document other = newDocument("Sales/Other.xlsx");
        files.move(ADA, OFFER, "a.tmp");
        files.move(ADA, other.path(), "b.tmp");
        files.move(ADA, "b.tmp", OFFER);
        files.move(ADA, "a.tmp", other.path());
        assertIsAt(other.path(), offer);
        assertIsAt(OFFER, other);
        files.move(ADA, OFFER, other.path());
        assertEquals(new Gone(ADA), files.follow(offer));
    }

    @Test
    void aDocumentWithTheNameOfADraftIsNoneIfItIsOldOrAnotherUsers() {
        files.put(ADA, OFFER + ".signed");
        files.pause(Duration.ofDays(30));
        files.put(BOB, "20300131");
        for (String other : List.of("20300131", OFFER + ".signed")) {
            Document replaced = files.document(OFFER, true);
            files.move(ADA, other, OFFER);
            assertEquals(new Gone(ADA), files.follow(replaced), other);
        }
    }

    @Test
    void theSitesOwnRenameIsOneWhateverTheName() {
        files.move("deployment/site", OFFER, "Sales/Offer.tmp");
        assertIsAt("Sales/Offer.tmp", offer);
    }

    @Test
    void aMoveCountsOnlyWhenItHasDeletedItsSource() {
        files.copyForMove(ADA, OFFER, "Copy.xlsx");
        assertIsAt(OFFER, offer);
        files.delete(ADA, OFFER);
        assertEquals(new Gone(ADA), files.follow(offer));
    }

    @Test
    void anEntryFromBeforeIdsIsOfTheFileThatItHasSeen() {
        Document old = files.document(OFFER, false);
        files.pause(Duration.ofMinutes(1));
        files.put(BOB, OFFER);
        files.dropVersions(OFFER);
        assertIsAt(OFFER, old);
        files.move(ADA, OFFER, "Moved.xlsx");
        files.put(ADA, OFFER);
        assertIsAt("Moved.xlsx", old);
        files.dropVersions(OFFER);
        assertEquals(new Gone(""), files.follow(old));
    }

    /** Bob writes other files, and Ada moves and deletes at random. Nobody saves the document. */
    @Test
    void lateAndLostRecordsNeverLeadToAnotherFile() {
        Random random = new Random(TestSeed.get());
        List<String> names = List.of("a", "b", "c", "d", "x.tmp", "y.tmp");
        int found = 0;
        for (int round = 0; round < 500; round++) {
            RecordedContainer container = new RecordedContainer();
            container.put(ADA, "a");
            Document document = container.document("a", true);
            Map<String, Boolean> isOwn = new HashMap<>(Map.of("a", true));
            for (int step = 0; step < 12; step++) {
                String from = names.get(random.nextInt(names.size()));
                String to = names.get(random.nextInt(names.size()));
                if (!container.has(from) && !TemporaryNames.isTemporary(from)) {
                    container.put(BOB, from);
                    isOwn.put(from, false);
                } else if (container.has(from) && random.nextInt(6) == 0) {
                    container.delete(ADA, from);
                } else if (container.has(from) && !from.equals(to)) {
                    container.move(ADA, from, to);
                    isOwn.put(to, isOwn.get(from));
                }
                if (random.nextInt(20) == 0) {
                    container.dropVersions(to);
                }
                if (container.follow(document) instanceof Found at) {
                    assertTrue(isOwn.get(at.file().path()), "round " + round + ", step " + step + ": " + at);
                    found++;
                }
            }
        }
        assertTrue(found > 1_000, "found " + found);
    }

    @Test
    void temporaryNamesAreThoseOfProgramsAndNotOfPeople() {
        Stream.of("a/34429E5E.tmp", "34429E5E", "lu123.tmp", "a.txt~", ".a.txt.swp", "a.pdf.crdownload", ".goutputstream-AB12",
                "~$a.docx", "a.docx.sb-0a1b2c3d-Xy12Ab/").forEach(path -> assertTrue(TemporaryNames.isTemporary(path), path));
        Stream.of("20300131", "a.bak", "a.tmp/letter.docx", "template.docx", "README", "deadbeef", "a.tmp.pdf")
                .forEach(path -> assertFalse(TemporaryNames.isTemporary(path), path));
    }

    private Document newDocument(String path) {
        files.put(BOB, path);
        return files.document(path, true);
    }

    private void assertIsAt(String path, Document document) {
        assertEquals(files.fileAt(path), assertInstanceOf(Found.class, files.follow(document)).file());
    }
}
