package io.lazuli.storage.service.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lazuli.api.backup.BackupException;
import io.lazuli.api.backup.Content;
import io.lazuli.api.backup.Entry;
import io.lazuli.storage.partition.blob.BlobPart;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Pins the JSON of blobs in a backup: what is here must stay readable. */
class BlobEntriesTest {

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final List<Content> CONTENTS = List.of(new Content("3-1700000000000-f0000000000000ab", 1024));
    private static final String ENTRIES = """
            [{"type":"current","kind":"block","versionId":"TICKS","isCurrentVersion":true,"etag":"\\"0x1\\"","created":"TICKS",
              "lastModified":"TICKS","contentType":"text/plain","contentEncoding":"gzip","contentLanguage":"de",
              "contentDisposition":"inline","cacheControl":"no-cache","contentMd5":"AAECAwQFBgcICQoLDA0ODw==",
              "metadata":{"b":"1","A":""},"tags":{"t":"ä"},"lease":{"id":"l","durationSeconds":15,"ends":"DATE","breaking":true},
              "tier":"archive","tierChanged":"DATE","rehydratingTo":"cool",
              "copy":{"id":"c","source":"url","status":"failed","copiedBytes":1,"totalBytes":2,"completed":"DATE",
              "description":"d"},
              "immutability":{"until":"DATE","locked":true},"legalHold":true,"change":"TICKS","snapshotCount":1,"hasFormer":true,
              "bodyShared":true,"body":{"type":"blocks","id":"TICKS","length":2048,"blockCount":2,"segments":[{"offset":0}],
              "blocks":[{"id":"AQ==","content":0}]}},
             {"type":"snapshot","kind":"page","snapshot":"TICKS","etag":"e","created":"TICKS","lastModified":"TICKS",
              "sequenceNumber":"9223372036854775807","deleted":{"retentionDays":7,"since":"DATE"},"change":"TICKS",
              "snapshotCount":0,
              "body":{"type":"pages","id":"TICKS","length":1024,"generation":3,"cuts":[{"generation":2,"length":512}]}},
             {"type":"version","kind":"append","versionId":"TICKS","etag":"e","created":"TICKS","lastModified":"TICKS",
              "sealed":true,
              "change":"TICKS","snapshotCount":0,
              "body":{"type":"blocks","id":"TICKS","length":0,"blockCount":0,"segments":[],"blocks":[]}},
             {"type":"current","kind":"block","etag":"e","created":"TICKS","lastModified":"TICKS","tier":"hot",
              "tierInferred":true,
              "change":"TICKS","snapshotCount":0,"body":{"type":"inline","id":"TICKS","length":1}},
             {"type":"blocks","body":"TICKS","offset":0,"blocks":[{"content":0},{"content":0}]},
             {"type":"pages","body":"TICKS","offset":1048576,"generation":1,"former":true,
              "slices":[{"offset":512,"length":512,"content":0,"contentOffset":512}]},
             {"type":"uncommitted","session":"TICKS","puts":1,"idBytes":1,"lastPut":"DATE"},
             {"type":"uncommitted-block","session":"TICKS","id":"AQ==","content":0},
             {"type":"inline","body":"TICKS","bytes":"/w=="}]
            """.replace("TICKS", "2026-11-23T10:14:37.1234560Z").replace("DATE", "2026-11-23T10:14:37.123Z");

    @Test
    void eachFormBecomesARowThatGivesTheSameEntry() throws IOException {
        for (JsonNode json : JSON.readTree(ENTRIES)) {
            List<Content> contents = json.findValue("content") == null ? List.of() : CONTENTS;
            Entry again = BlobEntries.entryOf(BlobPart.of(BlobEntries.partOf(new Entry("b", (ObjectNode) json, contents)).row()));
            assertEquals(json.toString(), again.value().toString());
            assertEquals(contents, again.contents());
        }
    }

    @Test
    void refusalNamesBlobAndCause() throws IOException {
        assertRefused("{\"type\":\"folder\"}", "\"type\" has the unknown value \"folder\"");
        assertRefused("{\"type\":\"inline\"}", "\"body\" is missing");
        assertRefused("{\"type\":\"uncommitted-block\",\"session\":\"2026-01-01T00:00:00Z\",\"content\":1}",
                "content 1 is named, but the entry has 1");
    }

    private static void assertRefused(String json, String cause) throws IOException {
        Entry entry = new Entry("b", (ObjectNode) JSON.readTree(json), CONTENTS);
        assertEquals("an entry of the blob \"b\" cannot be read: " + cause,
                assertThrows(BackupException.class, () -> BlobEntries.partOf(entry)).getMessage());
    }
}
