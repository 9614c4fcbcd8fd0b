package io.lazuli.systemtest.webdav;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.storage.client.FileBlobs;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.Fixtures;
import java.io.ByteArrayInputStream;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.ResourceLock;

/** The requests with which programs that do not run here mount a drive and save a file. */
@ExtendWith(Fixtures.class)
@ResourceLock(DriveCloud.LOCK)
@Tag(Area.STORAGE)
class WebDavClientsTest {

    private static final String WINDOWS_TIMES = """
            <?xml version="1.0" encoding="utf-8" ?><D:propertyupdate xmlns:D="DAV:" xmlns:Z="urn:schemas-microsoft-com:">
            <D:set><D:prop><Z:Win32CreationTime>Mon, 03 Feb 2020 01:00:00 GMT</Z:Win32CreationTime>
            <Z:Win32LastAccessTime>Tue, 04 Feb 2020 02:00:00 GMT</Z:Win32LastAccessTime>
            <Z:Win32LastModifiedTime>Mon, 03 Feb 2020 04:05:06 GMT</Z:Win32LastModifiedTime>
            <Z:Win32FileAttributes>00000020</Z:Win32FileAttributes></D:prop></D:set></D:propertyupdate>""";

    @Test
    void finderMountsAndCopiesAFileInChunksWithItsCompanion(DriveCloud shared) {
        Dav dav = shared.ann.inNew("finder");
        assertEquals("1, 2", dav.expect(200, "OPTIONS", "", "").headers().firstValue("DAV").orElseThrow());
        String quota = dav.expect(207, "PROPFIND", "", """
                <D:propfind xmlns:D="DAV:"><D:prop><D:quota-available-bytes/><D:quota-used-bytes/><D:quota/><D:quotaused/>
                </D:prop></D:propfind>""", "Depth", "0").body();
        assertEquals(List.of("HTTP/1.1 404 Not Found"), Dav.texts(quota, "status"));
        for (String probe : List.of("._.", ".DS_Store", "/._" + DriveCloud.ACCOUNT, "/" + DriveCloud.ACCOUNT + "/.hidden")) {
            dav.expect(404, "PROPFIND", probe, "", "Depth", "0");
        }
        for (String name : List.of("photo.jpg", "._photo.jpg")) {
            dav.create(name, "");
            String token = dav.lock(name, "Depth", "0", "Timeout", "Second-600");
            assertEquals(204, chunked(dav, name, "picture", "X-Expected-Entity-Length", "7", "If", "(" + token + ")"));
            dav.expect(204, "UNLOCK", name, "", "Lock-Token", token);
        }
        assertEquals(400, chunked(dav, "photo.jpg", "pic", "X-Expected-Entity-Length", "7"));
        assertEquals("picture", dav.read("photo.jpg"));
        assertEquals("image/jpeg", dav.property("photo.jpg", "getcontenttype"));
        assertEquals(List.of("._photo.jpg", "photo.jpg"), dav.list(""));
    }

    private static int chunked(Dav dav, String path, String content, String... headers) {
        BodyPublisher body = BodyPublishers.ofInputStream(() -> new ByteArrayInputStream(content.getBytes(UTF_8)));
        return Dav.send(dav.request("PUT", path, body, headers), BodyHandlers.discarding()).statusCode();
    }

    @Test
    void explorerWalksDownFromTheRootAndCopiesAFileWithItsTimes(DriveCloud shared) {
        Dav dav = shared.ann.inNew("explorer");
        Dav stranger = new Dav(dav.base(), null, null);
        assertEquals("DAV", stranger.expect(200, "OPTIONS", "/", "").headers().firstValue("MS-Author-Via").orElseThrow());
        assertTrue(stranger.expect(401, "PROPFIND", "/", "", "Depth", "0").headers().firstValue("WWW-Authenticate").orElseThrow()
                .startsWith("Basic realm="));
        for (String folder : List.of("/", "/" + DriveCloud.ACCOUNT, "/" + DriveCloud.ACCOUNT + "/explorer")) {
            assertTrue(dav.expect(207, "PROPFIND", folder, "", "Depth", "0", "translate", "f")
                    .body().contains("<D:collection/>"));
        }
        dav.expect(201, "MKCOL", "New%20folder", "");
        dav.expect(207, "PROPPATCH", "New%20folder", WINDOWS_TIMES);
        dav.transfer(201, "MOVE", "New%20folder", "Letters", "Overwrite", "F");
        assertEquals("Mon, 03 Feb 2020 04:05:06 GMT", dav.property("Letters", "getlastmodified"));

        dav.create("Letters/a.txt", "");
        String token = dav.lock("Letters/a.txt", "Timeout", "Second-3600");
        dav.expect(207, "PROPPATCH", "Letters/a.txt", WINDOWS_TIMES, "If", "(" + token + ")");
        dav.expect(200, "HEAD", "Letters/a.txt", "");
        dav.expect(204, "PUT", "Letters/a.txt", "Dear", "If", "(" + token + ")");
        assertEquals("00000020", dav.property("Letters/a.txt", "Win32FileAttributes"));
        dav.expect(207, "PROPPATCH", "Letters/a.txt", WINDOWS_TIMES, "If", "(" + token + ")");
        dav.expect(204, "UNLOCK", "Letters/a.txt", "", "Lock-Token", token);

        assertEquals("Mon, 03 Feb 2020 04:05:06 GMT", dav.property("Letters/a.txt", "Win32LastModifiedTime"));
        assertEquals(Optional.of(Instant.parse("2020-02-03T04:05:06Z")),
                FileBlobs.modified(shared.blob("explorer", "Letters/a.txt").metadata()));
    }

    @Test
    void anOfficeProgramKeepsItsLockWhileItSavesAndAnotherUserOnlyReads(DriveCloud shared) {
        Dav dav = shared.ann.inNew("office");
        Dav other = shared.bob.at("office/");
        dav.create("plan.odt", "first");
        String token = dav.lock("plan.odt", "Timeout", "Second-180");
        other.expect(423, "LOCK", "plan.odt", Dav.lockInfo("exclusive"));
        assertEquals("me", other.property("plan.odt", "owner"));
        assertEquals(List.of("Second-300"), Dav.texts(
                dav.expect(200, "LOCK", "plan.odt", "", "If", "(" + token + ")", "Timeout", "Second-300").body(), "timeout"));
        String etag = dav.property("plan.odt", "getetag");
        dav.expect(204, "PUT", "plan.odt", "second", "If", "(" + token + " [" + etag + "])");
        dav.expect(412, "PUT", "plan.odt", "stale", "If", "(" + token + " [" + etag + "])");

        dav.create("plan.tmp", "third");
        dav.transfer(204, "MOVE", "plan.tmp", "plan.odt", "If", "<" + dav.url("plan.odt") + "> (" + token + ")");
        assertTrue(shared.isLeased("office", "plan.odt"));
        assertEquals("third", other.read("plan.odt"));
        dav.expect(204, "UNLOCK", "plan.odt", "", "Lock-Token", token);
        other.lock("plan.odt");
    }

    @Test
    void savingByTwoRenamesLeavesOneFileAndNoLock(DriveCloud shared) {
        Dav dav = shared.ann.inNew("renames");
        shared.put("renames", "sub/report.docx", "old", Map.of());
        String token = dav.lock("sub/report.docx");
        dav.create("sub/~WRD0001.tmp", "new");
        dav.transfer(201, "MOVE", "sub/report.docx", "sub/~WRL0002.tmp", "If", "(" + token + ")", "Overwrite", "F");
        dav.transfer(201, "MOVE", "sub/~WRD0001.tmp", "sub/report.docx", "Overwrite", "F");
        dav.expect(204, "DELETE", "sub/~WRL0002.tmp", "");

        assertEquals(List.of("report.docx"), dav.list("sub/"));
        assertEquals("new", dav.read("sub/report.docx"));
        assertEquals("", dav.property("sub/report.docx", "lockdiscovery"));
    }

    @Test
    void aPhoneUploadsWithATimeResumesADownloadAndChecksItsCache(DriveCloud shared) {
        Dav dav = shared.ann.inNew("phone");
        HttpResponse<String> stored = Dav.send(dav.request("PUT", "film.mp4", BodyPublishers.ofString("0123456789"),
                "X-OC-Mtime", "1580702706", "If-None-Match", "*").expectContinue(true), BodyHandlers.ofString());
        assertEquals("accepted", stored.headers().firstValue("X-OC-Mtime").orElseThrow());
        String etag = stored.headers().firstValue("ETag").orElseThrow();
        assertEquals("Mon, 03 Feb 2020 04:05:06 GMT", dav.property("film.mp4", "getlastmodified"));

        assertEquals("234", dav.expect(206, "GET", "film.mp4", "", "Range", "bytes=2-4", "If-Range", etag).body());
        assertEquals("789", dav.expect(206, "GET", "film.mp4", "", "Range", "bytes=-3").body());
        assertEquals("bytes 8-9/10",
                dav.expect(206, "GET", "film.mp4", "", "Range", "bytes=8-99")
                        .headers().firstValue("Content-Range").orElseThrow());
        assertEquals("0123456789", dav.expect(200, "GET", "film.mp4", "", "Range", "bytes=2-", "If-Range", "\"old\"").body());
        dav.expect(416, "GET", "film.mp4", "", "Range", "bytes=10-");
        dav.expect(304, "GET", "film.mp4", "", "If-None-Match", etag);
        dav.expect(412, "PUT", "film.mp4", "other", "If-None-Match", "*");
        dav.expect(412, "DELETE", "film.mp4", "", "If-Match", "\"old\"");
        dav.expect(204, "DELETE", "film.mp4", "", "If-Match", etag);
    }

    @Test
    void aBrowserRunsNoScriptOfAFile(DriveCloud shared) {
        Dav dav = shared.ann.inNew("browser");
        dav.create("page.html", "<script>document.title = 'ran'</script>");
        HttpResponse<String> page = dav.expect(200, "GET", "page.html", "", "Origin", "http://127.0.0.1:1");
        assertTrue(page.headers().firstValue("Content-Security-Policy").orElseThrow().startsWith("sandbox; default-src 'none'"));
        assertEquals("nosniff", page.headers().firstValue("X-Content-Type-Options").orElseThrow());
        assertEquals(Optional.empty(), page.headers().firstValue("Access-Control-Allow-Origin"));
    }
}
