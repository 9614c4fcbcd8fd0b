package io.lazuli.storage.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class FileBlobsTest {

    private static final Instant TIME = Instant.parse("2026-12-25T10:00:00.120Z");

    @Test
    void aFileHasItsTypeItsTimeAndItsExecutableBit() {
        assertEquals(Map.of("x-ms-blob-content-type", "image/heic", "x-ms-meta-mtime", "2026-12-25T10:00:00.120000000Z",
                "x-ms-meta-executable", "true"),
                FileBlobs.asFile(StorageRequest.of("PUT", "/c/b"), "a.txt/B.HEIC", TIME, true).headers());
        assertEquals(ContentTypes.UNKNOWN, FileBlobs.contentType("a.txt/txt"));
        assertFalse(FileBlobs.isExecutable(FileBlobs.metadata(TIME, false)));
    }

    @Test
    void whatOtherToolsWriteIsUnderstoodOrIgnored() {
        assertEquals(Optional.of(TIME), FileBlobs.modified(Map.of("Mtime", "2026-12-25T11:00:00.120000000+01:00")));
        assertEquals(Optional.empty(), FileBlobs.modified(Map.of("mtime", "yesterday")));
        assertTrue(FileBlobs.isFolder("a", 0, Map.of("Hdi_isfolder", "True")));
        assertTrue(FileBlobs.isFolder("a/", 0, Map.of()));
        assertFalse(FileBlobs.isFolder("a", 0, Map.of()));
        assertFalse(FileBlobs.isFolder("a", 1, FileBlobs.FOLDER_METADATA));
    }
}
