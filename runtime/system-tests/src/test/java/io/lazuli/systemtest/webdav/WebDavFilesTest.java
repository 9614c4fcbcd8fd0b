package io.lazuli.systemtest.webdav;

import static io.lazuli.kernel.Blocking.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.security.PercentCoding;
import io.lazuli.storage.client.FileBlobs;
import io.lazuli.storage.partition.blob.BlobConditions;
import io.lazuli.storage.partition.blob.BlobService;
import io.lazuli.storage.partition.blob.BlobService.BlobQuery;
import io.lazuli.storage.partition.blob.ContainerCommand;
import io.lazuli.testing.Await;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.Fixtures;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Files, folders, names, rights and limits. */
@ExtendWith(Fixtures.class)
@ResourceLock(DriveCloud.LOCK)
@Tag(Area.STORAGE)
class WebDavFilesTest {

    private static final String ACCOUNT = DriveCloud.ACCOUNT;

    @Test
    void aNameIsFoundInEitherUnicodeFormAndTheExactOneFirst(DriveCloud shared) {
        String composed = "B%C3%BCro";
        String decomposed = "Bu%CC%88ro";
        Dav dav = shared.ann.inNew("forms");
        dav.inNew(composed).create(decomposed + ".txt", "mixed");

        String onMac = decomposed + "/" + decomposed + ".txt";
        assertEquals("mixed", dav.read(onMac));
        assertEquals("mixed", dav.read(composed + "/" + composed + ".txt"));
        dav.expect(404, "GET", "b%C3%BCro/" + composed + ".txt", "");
        assertEquals("/" + DriveCloud.ACCOUNT + "/forms/" + onMac, dav.property(onMac, "href"));
        assertEquals(List.of(decomposed + ".txt"), dav.list(decomposed + "/"));
        dav.expect(405, "MKCOL", decomposed + "/", "");
        dav.create(decomposed + "/new", "in the folder that exists");
        String token = dav.lock(onMac);
        dav.expect(423, "PUT", composed + "/" + composed + ".txt", "locked");
        dav.expect(204, "PUT", onMac, "second", "If", "<" + dav.url(onMac) + "> (" + token + ")");
        dav.expect(204, "UNLOCK", onMac, "", "Lock-Token", token);
        dav.transfer(201, "MOVE", onMac, decomposed + "/" + composed + ".txt");
        assertEquals(List.of(composed + "/"), dav.list(""));
        assertEquals(List.of(composed + ".txt", "new"), dav.list(composed + "/"));

        shared.put("forms", "B\u00fcro/Bu\u0308ro.txt", "twin", Map.of());
        assertEquals(List.of("twin", "second"), List.of(dav.read(onMac), dav.read(composed + "/" + composed + ".txt")));
    }

    @Test
    void whatIsOverwrittenOrDeletedStaysAsAVersionAlsoInAContainerMadeAgain(DriveCloud shared) {
        Dav dav = shared.ann.inNew("versions");
        dav.create("a.txt", "one");
        await(shared.blobs().changeContainer(ACCOUNT, "versions", new ContainerCommand.Delete(BlobConditions.NONE, 0)));
        Await.until("the name is free", () -> dav.send("MKCOL", "", "").statusCode() == 201);
        shared.put("versions", "a.txt", "by an SDK", Map.of("executable", "true"));
        dav.expect(204, "PUT", "a.txt", "two");
        assertTrue(FileBlobs.isExecutable(shared.blob("versions", "a.txt").metadata()));
        dav.expect(204, "DELETE", "a.txt", "");

        assertEquals(List.of(9L, 3L), await(shared.blobs().list(ACCOUNT, "versions", new BlobQuery("", null, null, null, 10,
                new BlobService.Include(false, true, false, false)))).items().stream().map(item -> item.state().lengthBytes())
                .toList());
    }

    @Test
    void oddNamesWorkOrAreRefused(DriveCloud shared) {
        Dav dav = shared.ann.inNew("names");
        for (String name : List.of("a b", "100%", "a+b", "#1?", "Grüße 🙂", "<&>\"'", "Icon\r", "bell\007",
                "a\\b", "%2F", "...")) {
            String escaped = PercentCoding.encode(name);
            dav.create(escaped, name);
            assertEquals(name, shared.blob("names", name).name());
            assertEquals(List.of(escaped), dav.list(""));
            dav.transfer(201, "MOVE", escaped, escaped + "2");
            assertEquals(name, dav.read(escaped + "2"));
            dav.expect(204, "DELETE", escaped + "2", "");
        }
        for (String path : List.of("a%2Fb", "a//b", "%2e%2e/x", "a/./b", "%00", "%ff", "x".repeat(1_025))) {
            dav.expect(400, "PUT", path, "");
        }
        dav.expect(409, "PUT", "missing/a", "");
        dav.expect(405, "PUT", "folder/", "");
        dav.expect(403, "MKCOL", "/" + ACCOUNT + "/untitled%20folder", "");
        dav.expect(403, "DELETE", "", "");
    }

    @Test
    void blobsOfOtherProgramsAppearAsFilesAndFoldersAndHiddenOnesAreNotDeleted(DriveCloud shared) {
        Dav dav = shared.ann.inNew("others");
        shared.put("others", "a//b", "hidden", Map.of());
        shared.put("others", "../up", "hidden", Map.of());
        shared.put("others", "lake", "", Map.of("hdi_isfolder", "true"));
        shared.put("others", "lake/fish", "", Map.of("webdav_properties", "no Base64", "mtime", "yesterday"));
        shared.put("others", "plain/only", "one", Map.of());

        assertEquals(List.of("a/", "lake/", "plain/"), dav.list(""));
        assertEquals(List.of(), dav.list("a/"));
        assertEquals("0", dav.property("lake/fish", "getcontentlength"));
        assertTrue(dav.expect(409, "DELETE", "a/", "").body().contains("a//b"));
        dav.transfer(201, "MOVE", "a/", "z/");
        assertEquals(6, shared.blob("others", "z//b").lengthBytes());
        dav.expect(204, "DELETE", "plain/only", "");
        dav.transfer(201, "MOVE", "lake/", "plain/pond/");
        assertEquals(List.of("plain/", "z/"), dav.list(""));
        assertEquals(List.of("fish"), dav.list("plain/pond"));
    }

    @Test
    void aLongFolderIsListedInPartsAndMovedWhole(DriveCloud shared) {
        Dav dav = shared.ann.inNew("long");
        List<String> names = IntStream.range(0, 300).mapToObj(number -> "%03d".formatted(number)).toList();
        names.forEach(name -> shared.put("long", "old/" + name, name, Map.of()));
        dav.transfer(201, "MOVE", "old/", "new/");

        HttpResponse<String> all = dav.expect(207, "PROPFIND", "new/", "", "Depth", "1");
        assertEquals(Optional.empty(), all.headers().firstValue("Content-Length"));
        assertEquals(names, Dav.texts(all.body(), "displayname").subList(1, 301));
        assertEquals(List.of("new/"), dav.list(""));
        assertTrue(dav.expect(403, "PROPFIND", "new/", "", "Depth", "infinity").body().contains("propfind-finite-depth"));
    }

    @Test
    void anUploadThatBreaksOffChangesNothingAndARefusedOneIsNotAskedFor(DriveCloud shared) throws IOException {
        Dav dav = shared.ann.inNew("broken");
        dav.create("a.txt", "whole");
        for (String rest : List.of("Content-Length: 100000\r\n\r\npart", "Transfer-Encoding: chunked\r\n\r\n4\r\npart\r\n")) {
            try (Socket socket = beginPut(dav, "a.txt", "Expect: 100-continue\r\n" + rest)) {
                assertEquals("HTTP/1.1 100 Continue", firstLine(socket));
                socket.shutdownOutput();
                socket.getInputStream().readAllBytes();
            }
        }
        try (Socket socket = beginPut(dav, "missing/a.txt", "Expect: 100-continue\r\nContent-Length: 9\r\n\r\n")) {
            assertEquals("HTTP/1.1 409 Conflict", firstLine(socket));
        }
        try (Socket socket = beginPut(dav, "a.txt", "Content-Length: 6000000000\r\n\r\n")) {
            assertTrue(firstLine(socket).startsWith("HTTP/1.1 413"));
        }
        dav.expect(400, "PUT", "a.txt", "damaged", "Content-MD5", "1B2M2Y8AsgTpgAmY7PhCfg==");
        dav.expect(400, "PUT", "a.txt", "part", "Content-Range", "bytes 0-3/5");
        assertEquals("whole", dav.read("a.txt"));
    }

    /** The host is one that would name an account at the blob port. */
    private static Socket beginPut(Dav dav, String path, String rest) throws IOException {
        URI address = URI.create(dav.url(path));
        Socket socket = new Socket(address.getHost(), address.getPort());
        socket.getOutputStream().write(("PUT " + address.getRawPath() + " HTTP/1.1\r\nHost: " + ACCOUNT
                + ".web.localhost\r\nAuthorization: " + dav.authorization() + "\r\n" + rest).getBytes(UTF_8));
        return socket;
    }

    private static String firstLine(Socket socket) throws IOException {
        return new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8)).readLine();
    }

    @Test
    void propertiesChangeAllOrNotAtAllAndXmlIsBounded(DriveCloud shared) {
        Dav dav = shared.ann.inNew("properties");
        dav.create("a", "");
        dav.expect(207, "PROPPATCH", "a", setting("<x:colour xmlns:x='x:'>blue &amp; <b>green</b></x:colour>"));
        assertEquals(List.of("HTTP/1.1 403 Forbidden", "HTTP/1.1 424 Failed Dependency"), Dav.texts(dav.expect(
                207, "PROPPATCH", "a", setting("<colour xmlns='x:'>red</colour><D:getetag>1</D:getetag>")).body(), "status"));
        assertEquals(List.of("HTTP/1.1 507 Insufficient Storage"), Dav.texts(dav.expect(
                207, "PROPPATCH", "a", setting("<colour xmlns='x:'>" + "r".repeat(7_000) + "</colour>")).body(), "status"));
        dav.expect(413, "PROPPATCH", "a", setting("<a>" + "r".repeat(70_000) + "</a>"));
        dav.expect(400, "PROPPATCH", "a", "<!DOCTYPE a [<!ENTITY e 'red'>]>" + setting("<colour xmlns='x:'>&e;</colour>"));
        dav.expect(204, "PUT", "a", "new");
        dav.transfer(201, "COPY", "a", "b");
        assertEquals("blue & green", dav.property("b", "colour"));
    }

    private static String setting(String properties) {
        return "<D:propertyupdate xmlns:D='DAV:'><D:set><D:prop>" + properties + "</D:prop></D:set></D:propertyupdate>";
    }

    @Test
    void rightsAreThoseOfTheContainerForSourceAndDestination(DriveCloud shared) {
        shared.ann.inNew("shelf").create("book", "text");
        shared.ann.inNew("safe").create("secret", "hush");
        shared.ann.inNew("desk");
        Dav eve = Dav.ofNewUser(shared.cloud, "eve", "blob-data-reader", "account/" + ACCOUNT + "/container/shelf")
                .at(ACCOUNT + "/");
        eve.transfer(403, "COPY", "shelf/book", "desk/book");
        shared.cloud.command("grant", "user/eve", "blob-data-contributor", "--scope", "account/" + ACCOUNT + "/container/desk");

        assertEquals(List.of(ACCOUNT + "/"), eve.list("/"));
        assertEquals(List.of("desk/", "shelf/"), eve.list(""));
        eve.transfer(201, "COPY", "shelf/book", "desk/book");
        for (String method : List.of("PUT", "DELETE", "MKCOL", "PROPPATCH", "LOCK", "UNLOCK", "MOVE")) {
            eve.transfer(403, method, "shelf/book", "desk/other");
        }
        for (String method : List.of("GET", "HEAD", "PROPFIND", "COPY")) {
            eve.transfer(403, method, "safe/secret", "desk/other");
            eve.transfer(403, method, "absent/secret", "desk/other");
        }
        eve.transfer(403, "MOVE", "desk/book", "shelf/other");
        eve.transfer(502, "COPY", "desk/book", "/elsewhere/desk/book");
        eve.expect(412, "PUT", "desk/book", "", "If",
                "<" + eve.url("safe/secret") + "> ([" + shared.blob("safe", "secret").etag() + "])");
        new Dav(eve.base(), eve.user(), shared.ann.password()).expect(401, "GET", "shelf/book", "");

        shared.cloud.command("device", "revoke", "laptop", "--user", "eve");
        Await.until("the password is refused", () -> eve.send("GET", "shelf/book", "").statusCode() == 401);
    }

    @Test
    void requestsAreMeteredAndAQuotaStopsOnlyGrowth(DriveCloud shared) {
        shared.cloud.command("account", "create", "metered");
        Dav dav = Dav.ofNewUser(shared.cloud, "max", "blob-data-contributor", "account/metered").at("metered/").inNew("box");
        dav.create("a", "x".repeat(2_000));
        dav.list("");
        assertTrue(shared.cloud.http("node-1", "GET", "/metrics", "").body()
                .contains("lazuli_webdav_requests_total{status=\"207\""));
        Await.until("the list and the bytes are on the bill", () -> {
            String usage = shared.cloud.command("usage", "--for", "account/metered", "--json").text().toLowerCase(Locale.ROOT);
            return usage.contains("\"list\"") && usage.contains("ingress");
        });

        shared.cloud.command("account", "quota", "metered", "--bytes", "1KB");
        Await.until("uploads are refused", () -> dav.send("PUT", "b", "more").statusCode() == 507);
        dav.transfer(507, "COPY", "a", "c");
        assertEquals(2_000, dav.read("a").length());
        dav.expect(204, "DELETE", "a", "");
    }
}
