package io.lazuli.samples.teamsite.documents;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.samples.teamsite.base.Refusal;
import io.lazuli.samples.teamsite.base.Seeded;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class BlobPathsTest {

    @Test
    void everyPathLiesInFoldersThatLeadToTheLibrary() {
        Random random = Seeded.random();
        for (int round = 0; round < 5_000; round++) {
            String path = Seeded.text(random);
            String folder = BlobPaths.folderOf(path);
            assertEquals(path, folder + BlobPaths.nameOf(path));
            String above = "";
            for (BlobPaths.Crumb crumb : BlobPaths.crumbs(folder)) {
                assertEquals(above, BlobPaths.parentOf(crumb.path()));
                assertFalse(crumb.label().isBlank());
                above = crumb.path();
            }
            assertEquals(folder, above);
        }
    }

    @Test
    void aNewNameIsRefusedOrStaysInItsFolderAndIsListed() {
        Random random = Seeded.random();
        for (int round = 0; round < 5_000; round++) {
            try {
                String name = BlobPaths.name(Seeded.text(random));
                assertEquals("in/", BlobPaths.folderOf("in/" + name));
                assertTrue(BlobPaths.isListed(name));
                assertEquals(name, BlobPaths.name(name));
            } catch (Refusal e) {
                assertEquals("name", e.field());
            }
        }
    }

    @Test
    void litterIsKnownByItsNameAlone() {
        Stream.of("a/.DS_Store", "._photo.jpg", "a/~$letter.docx", "~WRL0001.tmp", ".~lock.a.odt#", "a\0")
                .forEach(path -> assertFalse(BlobPaths.isListed(path), path));
        Stream.of("~$folder/letter.docx", ".profile", "a._b", "notes.tmp")
                .forEach(path -> assertTrue(BlobPaths.isListed(path), path));
    }
}
