package io.lazuli.systemtest.webdav;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.security.BlobSas;
import io.lazuli.security.PercentCoding;
import io.lazuli.security.SigningKey;
import io.lazuli.storage.client.BlobCalls;
import io.lazuli.storage.client.BlobChangeCalls;
import io.lazuli.storage.client.Credential;
import io.lazuli.storage.client.Retries;
import io.lazuli.storage.client.StorageAnswer;
import io.lazuli.storage.client.StorageClient;
import io.lazuli.storage.client.StorageRequest;
import io.lazuli.storage.partition.blob.BlobCommand;
import io.lazuli.testing.Await;
import io.lazuli.testing.Cloud;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.Fixtures;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.ResourceLock;

/** The cloud's own move, and what each caller learns of authors and moves. */
@ExtendWith(Fixtures.class)
@ResourceLock(DriveCloud.LOCK)
@Tag(Area.STORAGE)
class ProvenanceTest {

    private final DriveCloud shared;
    private final String container = "c" + UUID.randomUUID();
    private final String address;
    private final Dav ann;
    private final Dav bob;
    @AutoClose
    private final StorageClient key;
    private final String cursor;

    ProvenanceTest(DriveCloud shared) throws IOException {
        this.shared = shared;
        address = shared.cloud.blobEndpoint("node-1") + "/" + Cloud.ACCOUNT + "/" + container;
        ann = shared.ann.inNew(container);
        bob = shared.bob.at(container + "/");
        key = new StorageClient(List.of(address), Credential.blobKey(Cloud.ACCOUNT, Cloud.ACCOUNT_KEY), Await.PATIENCE, 1 << 20);
        send(key, BlobChangeCalls.keepVersions(""));
        cursor = BlobChangeCalls.page(send(key, BlobChangeCalls.Query.now("", "").request()).body()).cursor();
    }

    @Test
    void changesTellAuthorsAndMovesOnlyOnRequest() {
        ann.create("100%25%20a.txt", "first");
        bob.transfer(201, "MOVE", "100%25%20a.txt", "b.txt");
        send(key, BlobCalls.delete("/b.txt").with("x-ms-meta-author", "user/ann"));

        assertEquals(List.of("W 100%25 a.txt", " by user/ann", "W b.txt", " by user/bob", " from 100%25 a.txt", "D 100%25 a.txt",
                " by user/bob", " to b.txt", "D b.txt"), changes(key, "&provenance=true"));
        assertEquals(List.of("W 100%25 a.txt", "W b.txt", "D 100%25 a.txt", "D b.txt"), changes(key, ""));
        assertFalse(text(send(key, StorageRequest.of("GET", "?restype=container&comp=list&include=versions"))).contains("user/"));
        String printed = shared.cloud.command("blob", "changes", container, "--cursor", cursor, "--provenance").text();
        assertTrue(printed.replaceAll(" +", " ").contains("100% a.txt (moved to b.txt) by user/bob"), printed);
    }

    @Test
    void anOverwriteKeepsTheFileAndOnlyTheCloudsMoveLeadsToAnother() {
        ann.create("a", "first");
        String id = fact("a", "FileId");
        bob.expect(204, "PUT", "a", "second");
        assertEquals(List.of(id, "user/bob"), List.of(fact("a", "FileId"), fact("a", "Author")));

        assertEquals(201, move(key, "a", "b").status());
        ann.transfer(201, "COPY", "b", "c");
        ann.expect(204, "DELETE", "b", "");
        ann.create("a", "first");

        String versions = list(key, "");
        assertEquals(List.of("b"), Dav.texts(versions, "MovedTo"));
        assertEquals(List.of(id), Dav.texts(versions, "MoveSourceId"));
        assertEquals(List.of("user/ann"), Dav.texts(versions, "DeletedBy"));
        assertNotEquals(id, fact("a", "FileId"));
        assertEquals("second", ann.read("c"));
    }

    @Test
    void aMoveThatCannotDeleteItsSourceOrWouldReplaceAFileDoesNothing() {
        ann.create("a", "first");
        ann.create("taken", "precious");
        StorageRequest stale = moveRequest("a", "b");
        ann.expect(204, "PUT", "a", "second");

        assertEquals("SourceConditionNotMet", send(key, stale).code());
        assertEquals("MissingRequiredHeader", send(key, StorageRequest.of("PUT", "/b?comp=move&source=a")).code());
        assertEquals("BlobAlreadyExists", move(key, "a", "taken").code());
        assertEquals("InvalidQueryParameterValue", move(key, "a", "a").code());
        shared.lease(container, "a", BlobCommand.LeaseAction.ACQUIRE, UUID.randomUUID().toString());
        assertEquals("LeaseIdMissing", move(key, "a", "b").code());
        assertEquals(List.of("a", "taken"), ann.list(""));
        assertEquals("precious", ann.read("taken"));
    }

    /** The storage copies page blobs in the background, so this move stops between its steps as after a crash. */
    @Test
    void aMoveHasBothBlobsUntilItsRequestIsRepeated() {
        for (String name : List.of("disk", "changing")) {
            send(key, StorageRequest.of("PUT", "/" + name).with("x-ms-blob-type", "PageBlob")
                    .with("x-ms-blob-content-length", Integer.toString(32 << 20)));
            assertEquals(202, move(key, name, name + "-moved").status());
            Await.until("it is copied", () -> !shared.blob(container, name + "-moved").isIncompleteCopy());
        }
        assertEquals(List.of(), Dav.texts(list(key, ""), "MovedTo"));
        StorageRequest overtaken = moveRequest("changing", "changing-moved");
        shared.put(container, "changing", "other", Map.of());

        assertEquals(201, move(key, "disk", "disk-moved").status());
        assertEquals(412, send(key, overtaken).status());

        assertEquals(List.of("changing", "changing-moved", "disk-moved"), ann.list(""));
        assertEquals(List.of("disk-moved"), Dav.texts(list(key, ""), "MovedTo"));
        assertTrue(changes(key, "&provenance=true").containsAll(List.of(" from disk", " to disk-moved")));
    }

    @Test
    void aSignatureMovesOnlyWhatItMayReadAndDelete() {
        ann.inNew("open").create("a", "content");
        ann.inNew("open2").create("secret", "secret");

        for (String letters : List.of("rcwl", "cwdl", "rdl")) {
            assertEquals(403, move(signed("d", "open", letters), "open/a", "open/b").status(), letters);
        }
        assertEquals(403, move(signed("d", "open", "rcwdl"), "open2/secret", "open/b").status());
        assertEquals(403, move(signed("d", "open", "rcwdl"), "open/a", "open2/b").status());
        assertEquals(403, move(signed("b", "open/b", "rcwd"), "open/a", "open/b").status());
        assertEquals(201, move(signed("d", "open", "rcd"), "open/a", "open/b").status());
        assertEquals(201, move(signed("c", "", "rwd"), "open/b", "c").status());
        assertEquals("content", ann.read("c"));
    }

    @Test
    void signaturesAndThePublicLearnNoAuthorAndNoNameOutsideTheirReach() {
        ann.inNew("open").create("a", "content");
        ann.create("dismissal", "secret");
        ann.transfer(201, "MOVE", "dismissal", "open/b");
        ann.transfer(201, "MOVE", "open/a", "open/c");
        ann.transfer(201, "MOVE", "open/c", "dismissal-2");
        StorageClient directory = signed("d", "open", "rl");

        assertEquals(List.of("W open/", "W open/a", "W open/b", "W open/c", " from open/a", "D open/a", " to open/c", "D open/c"),
                changes(directory, "&provenance=true&prefix=open/"));
        String told = list(directory, "open/") + send(directory, properties("open/b")).header("x-lazuli-MoveSource");
        assertFalse(told.contains("user/") || told.contains("dismissal"), told);
        assertEquals(List.of("open/c"), Dav.texts(list(directory, "open/"), "MovedTo"));

        for (String level : List.of("blob", "container")) {
            send(key, StorageRequest.of("PUT", "?restype=container&comp=acl").with("x-ms-blob-public-access", level));
            String headers = anonymous("HEAD", "/open/b?provenance=true").headers().map().toString();
            assertTrue(headers.contains("x-lazuli-fileid") && !headers.matches(".*(user/|dismissal).*"), headers);
        }
        String changes = anonymous("GET", "?restype=container&comp=changes&provenance=true&cursor=" + cursor).body();
        assertTrue(changes.contains(" to ") && !changes.contains("user/"), changes);
    }

    private HttpResponse<String> anonymous(String method, String resource) {
        return Dav.send(HttpRequest.newBuilder(URI.create(address + resource))
                .method(method, HttpRequest.BodyPublishers.noBody()),
                HttpResponse.BodyHandlers.ofString());
    }

    private StorageClient signed(String kind, String path, String letters) {
        BlobSas sas = new BlobSas(kind, container, path, "2022-11-02", letters, "", "2999-01-01T00:00:00Z", "", "", "", "", "",
                kind.equals("d") ? "1" : "", BlobSas.ResponseHeaders.NONE);
        return key.signedBy(Credential.signature(() -> sas.token(Cloud.ACCOUNT, SigningKey.ofBase64(Cloud.ACCOUNT_KEY))));
    }

    private StorageAnswer move(StorageClient client, String from, String to) {
        return send(client, moveRequest(from, to));
    }

    private StorageRequest moveRequest(String from, String to) {
        return StorageRequest.of("PUT", "/" + to + "?comp=move&source=" + PercentCoding.encode(from))
                .with("x-ms-source-if-match", shared.blob(container, from).etag());
    }

    private static StorageRequest properties(String name) {
        return StorageRequest.of("HEAD", "/" + name + "?provenance=true");
    }

    private String fact(String name, String fact) {
        return send(key, properties(name)).header("x-lazuli-" + fact).orElseThrow();
    }

    private static String list(StorageClient client, String prefix) {
        return text(send(client,
                StorageRequest.of("GET", "?restype=container&comp=list&include=versions,copy&provenance=true&prefix=" + prefix)));
    }

    /** The lines without ETags, lengths and times. */
    private List<String> changes(StorageClient client, String parameters) {
        return text(send(client, StorageRequest.of("GET", "?restype=container&comp=changes&cursor=" + cursor + parameters)))
                .lines()
                .filter(line -> !line.startsWith("end ")).map(line -> line.replaceFirst(" (0x\\w+|-)( \\d+ \\d+)?", "")).toList();
    }

    private static String text(StorageAnswer answer) {
        assertTrue(answer.isOk(), answer::cause);
        return new String(answer.body(), StandardCharsets.UTF_8);
    }

    private static StorageAnswer send(StorageClient client, StorageRequest request) {
        try {
            return client.send(request, Await.PATIENCE, Retries.NONE);
        } catch (IOException | InterruptedException e) {
            throw new AssertionError(e);
        }
    }
}
