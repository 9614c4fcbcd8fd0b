package io.lazuli.storage.protocol.http;

import static io.lazuli.storage.protocol.http.EchoEdgeTest.PATIENCE_SECONDS;
import static io.lazuli.storage.protocol.http.EchoEdgeTest.await;
import static io.lazuli.storage.protocol.http.FakeDirectory.alice;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.security.AccountSas;
import io.lazuli.security.BlobSas;
import io.lazuli.security.DelegatedSas;
import io.lazuli.security.DelegationKey;
import io.lazuli.security.HttpDates;
import io.lazuli.security.SigningKey;
import io.lazuli.security.StorageService;
import io.lazuli.storage.model.StorageErrorCode;
import io.lazuli.storage.model.StorageException;
import io.lazuli.storage.partition.blob.BlobChange;
import io.lazuli.storage.partition.blob.BlobChange.Kind;
import io.lazuli.storage.partition.blob.ChangePage;
import io.lazuli.storage.partition.blob.ChangeQuery;
import io.lazuli.storage.protocol.blob.FakeBlobService.ChangesAsked;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** Who gets the changes of a container, and what a request that waits for them holds. The test answers for the service. */
class ChangeRequestTest extends BlobEdgeFixture {

    private static final String CHANGES = "GET /shop/box?restype=container&comp=changes&";
    private static final String KEEP = "PUT /shop/box?restype=container&comp=keepversions&";
    private static final String ACL = "PUT /shop/box?restype=container&comp=acl";
    private static final String WAIT = "cursor=AQ&wait=60&";
    private static final String TOKEN = "Authorization: Bearer good";
    private static final ChangePage NOTHING = new ChangePage(List.of(), "AQ", false);
    private static final ChangePage ONE =
            new ChangePage(List.of(new BlobChange("a", Kind.WRITTEN, "\"0x1\"", 2, 3)), "Ag", false);
    private static final int MAX_PLACES = 4;

    private final FakeDirectory directory = new FakeDirectory();

    @BeforeEach
    void startWithFewPlaces() throws IOException {
        start("event-loops = 1, max-in-flight = " + MAX_PLACES + ", max-watchers = " + 2 * MAX_PLACES,
                Optional.of(new StorageIdentities(directory, directory)));
        directory.set(alice("blob-data-reader /container/box"));
    }

    @Test
    void eachChangeIsOneLineWhateverItsName() throws Exception {
        try (WireClient client = ask("prefix=a%2Fb&cursor=AQ&maxresults=9999&" + ALL)) {
            ChangesAsked asked = asked();
            assertEquals(new ChangeQuery("a/b", "AQ", 1_000, Duration.ZERO, true), asked.query());
            asked.answer().complete(new ChangePage(List.of(
                    new BlobChange("a/b c+ü\uffff", Kind.WRITTEN, "\"0x1\"", 2, 3),
                    new BlobChange("a/b%\n\u0001", Kind.DELETED, "", 0, 4)), "Ag", true));
            assertEquals("W 0x1 2 3 a/b c+ü\uffff\nD - 0 4 a/b%25%0A%01\nmore Ag\n", client.answer().body());
        }
    }

    @Test
    void wrongParametersAndVerbsAreRefusedAndTheServicesErrorsArePassedOn() throws Exception {
        for (String wrong : List.of("wait=61", "wait=-1", "wait=soon", "maxresults=0", "prefix=" + "a".repeat(1_025))) {
            expect(400, CHANGES + wrong + "&" + ALL);
        }
        expect(405, CHANGES.replace("GET", "PUT") + ALL);
        expect(405, KEEP.replace("PUT", "GET") + ALL);
        try (WireClient client = ask(WAIT + ALL)) {
            asked().answer().completeExceptionally(new StorageException(StorageErrorCode.CURSOR_EXPIRED));
            asked().answer().completeExceptionally(new StorageException(StorageErrorCode.CURSOR_EXPIRED));
            assertEquals(410, client.answer().status());
        }
    }

    @Test
    void theCursorOfTwoThousandRangesFitsIntoARequest() throws Exception {
        String cursor = "A".repeat(60 + 30 * 2_000);
        assertEquals(cursor, granted("cursor=" + cursor + "&" + ALL).cursor());
    }

    @Test
    void whoeverMayListGetsChangesAndWhoeverMayWriteKeepsVersions() throws Exception {
        for (String lister : List.of(sas("c", "l"), ofBox("l"), delegated(BlobSas.ofContainer(EXPIRY, "box", "l")))) {
            assertTrue(granted(lister).maySwitchOn());
            expect(403, KEEP + lister);
        }
        granted("", TOKEN);
        expect(403, KEEP, TOKEN);
        expect(403, KEEP + BlobSas.ofBlob(EXPIRY, "box", "a", "w").token("shop", KEY));
        assertEquals(Set.of(), blobs.keepingVersions);
        for (String writer : List.of(sas("o", "w"), ofBox("rw"), ofBox("c"))) {
            expect(403, CHANGES + writer);
            expect(200, KEEP + writer);
        }
        assertEquals(Set.of("box"), blobs.keepingVersions);
    }

    @Test
    void everybodyGetsTheChangesOfAPublicContainerButDoesNotSwitchThemOn() throws Exception {
        setAccess("", "x-ms-blob-public-access:blob\n");
        expect(401, CHANGES);
        expect(401, CHANGES + WAIT);
        setAccess("", "x-ms-blob-public-access:container\n");
        assertFalse(granted("").maySwitchOn());
        expect(401, KEEP);
    }

    @Test
    void aSignatureForADirectoryReachesOnlyThatDirectory() throws Exception {
        for (String signature : List.of(ofDirectory("dir").token("shop", KEY), delegated(ofDirectory("dir")))) {
            assertEquals("dir/", granted("prefix=dir/&" + signature).prefix());
            assertEquals("dir/a", granted("prefix=dir/a&" + signature).prefix());
            for (String other : List.of("", "prefix=dir&", "prefix=dir2/&", "prefix=d&", "prefix=dir/&prefix=dir2/&")) {
                expect(403, CHANGES + other + signature);
            }
        }
        expect(403, CHANGES + "prefix=dir&" + ofDirectory("dir/").token("shop", KEY));
        expect(403, KEEP + ofDirectory("dir").token("shop", KEY));
        expect(200, KEEP + "prefix=dir/&" + ofDirectory("dir").token("shop", KEY));
    }

    @Test
    void whatExpiresDuringAWaitGetsNoChanges() throws Throwable {
        Executable later = () -> clock.advanceMillis(40_000);
        assertRefusedAfter(later, 403, AccountSas.until(inHalfAMinute().toString(), "b", "c", "l").token("shop", KEY));
        assertRefusedAfter(later, 403, delegated(BlobSas.ofContainer(EXPIRY, "box", "l")));
        directory.expiresAtMillis = inHalfAMinute().toEpochMilli();
        assertRefusedAfter(later, 401, "", TOKEN);
    }

    @Test
    void whatIsRevokedDuringAWaitGetsNoChanges() throws Throwable {
        setAccess("<SignedIdentifiers><SignedIdentifier><Id>p</Id><AccessPolicy><Expiry>" + EXPIRY
                + "</Expiry><Permission>l</Permission></AccessPolicy></SignedIdentifier></SignedIdentifiers>", "");
        assertRefusedAfter(() -> setAccess("", "x-ms-blob-public-access:container\n"), 403, new BlobSas(
                "c", "box", "", VERSION, "", "", "", "", "", "p", "", "", "", BlobSas.ResponseHeaders.NONE).token("shop", KEY));
        assertRefusedAfter(() -> setAccess("", ""), 401, "");
        assertRefusedAfter(() -> directory.secret = SigningKey.random(new SecureRandom()), 403,
                delegated(BlobSas.ofContainer(EXPIRY, "box", "l")));
        assertRefusedAfter(() -> directory.set(alice()), 403, "", TOKEN);
        assertRefusedAfter(() -> key = SigningKey.random(new SecureRandom()), 403, ALL);
    }

    @Test
    void watchersLeaveAllOrdinaryPlacesAndOneTooManyGetsOnlyWhatIsThere() throws Exception {
        try (WireClient first = watch(); WireClient second = watch(); WireClient third = watch(); WireClient fourth = watch()) {
            assertEquals(0, edge.inFlight());
            List<ChangesAsked> waits = List.copyOf(blobs.changesAsked);
            blobs.changesAsked.clear();
            assertEquals(Duration.ZERO, granted(WAIT + ALL).maxWait());
            try (WireClient tooMany = ask(WAIT + ALL)) {
                asked().answer().complete(NOTHING);
                assertEquals(503, tooMany.answer().status());
            }
            waits.forEach(wait -> wait.answer().complete(ONE));
            for (WireClient watcher : List.of(first, second, third, fourth)) {
                assertEquals("W 0x1 2 3 a\nend Ag\n", watcher.answer().body());
            }
        }
        await("all places are given back", () -> edge.watching() == 0 && edge.inFlight() == 0);
    }

    @Test
    void anonymousWatchersHaveASmallShare() throws Exception {
        setAccess("", "x-ms-blob-public-access:container\n");
        try (WireClient first = ask(WAIT)) {
            ChangesAsked wait = asked();
            assertEquals(Duration.ZERO, granted(WAIT).maxWait());
            assertEquals(ChangeQuery.MAX_WAIT, granted(WAIT + ALL).maxWait());
            wait.answer().complete(ONE);
            assertEquals(200, first.answer().status());
        }
    }

    @Test
    void aWaitOutlastsTheOrdinaryTimeLimitsAndEndsWithItsClient() throws Exception {
        try (WireClient patient = ask(WAIT + "timeout=1&" + ALL)) {
            ChangesAsked wait = asked();
            assertEquals(new ChangeQuery("", "AQ", 250, Duration.ofSeconds(60), true), wait.query());
            clock.advanceMillis(61_000);
            watch().close();
            CompletableFuture<ChangePage> left = asked().answer();
            await("a sweep has cancelled the wait of the client that left", left::isCancelled);
            wait.answer().complete(NOTHING);
            assertEquals("end AQ\n", patient.answer().body());
        }
        await("all places are given back", () -> edge.watching() == 0);
    }

    @Test
    void aStopEndsTheWait() throws Exception {
        try (WireClient client = watch()) {
            ChangesAsked wait = asked();
            CompletableFuture<Void> stopped = edge.stop().toCompletableFuture();
            asked().answer().complete(NOTHING);
            assertEquals("end AQ\n", client.answer().body());
            assertTrue(wait.answer().isCancelled());
            stopped.get(PATIENCE_SECONDS, TimeUnit.SECONDS);
        }
    }

    private void assertRefusedAfter(Executable loss, int status, String signature, String... headers) throws Throwable {
        try (WireClient client = ask(WAIT + signature, headers)) {
            ChangesAsked wait = asked();
            loss.execute();
            wait.answer().complete(ONE);
            WireClient.Answer answer = client.answer();
            assertEquals(status, answer.status(), answer::body);
        }
    }

    private ChangeQuery granted(String query, String... headers) throws Exception {
        try (WireClient client = ask(query, headers)) {
            ChangesAsked asked = asked();
            asked.answer().complete(ONE);
            assertEquals(200, client.answer().status());
            return asked.query();
        }
    }

    private WireClient watch() throws IOException {
        int before = blobs.changesAsked.size();
        WireClient client = ask(WAIT + ALL);
        await("it waits", () -> blobs.changesAsked.size() > before);
        return client;
    }

    private WireClient ask(String query, String... headers) throws IOException {
        return new WireClient(port).send(CHANGES + query + " HTTP/1.1\r\nHost: localhost\r\nx-ms-version: " + VERSION + "\r\n"
                + String.join("", headers) + (headers.length == 0 ? "\r\n" : "\r\n\r\n"));
    }

    private ChangesAsked asked() throws InterruptedException {
        return Objects.requireNonNull(blobs.changesAsked.poll(PATIENCE_SECONDS, TimeUnit.SECONDS), "the service was not asked");
    }

    /** @param publicAccess a line as it is signed, or empty */
    private void setAccess(String policies, String publicAccess) throws IOException {
        String date = "x-ms-date:" + HttpDates.format(clock.epochMillis());
        String signature = KEY.signBase64("PUT\n\n\n" + (policies.isEmpty() ? "" : policies.length()) + "\n".repeat(9)
                + publicAccess + date + "\nx-ms-version:" + VERSION + "\n/shop/shop/box\ncomp:acl\nrestype:container");
        send(200, ACL, policies, publicAccess.replace("\n", "\r\n") + date, "Authorization: SharedKey shop:" + signature);
    }

    private Instant inHalfAMinute() {
        return Instant.ofEpochMilli(clock.epochMillis()).plusSeconds(30);
    }

    private static String ofBox(String letters) {
        return BlobSas.ofContainer(EXPIRY, "box", letters).token("shop", KEY);
    }

    private static BlobSas ofDirectory(String path) {
        return new BlobSas("d", "box", path, VERSION, "wl", "", EXPIRY, "", "", "", "", "", "1", BlobSas.ResponseHeaders.NONE);
    }

    /** Its key expires in half a minute. */
    private String delegated(BlobSas terms) {
        DelegationKey lent = DelegationKey.of(FakeDirectory.ID, "TENANT", Instant.ofEpochMilli(clock.epochMillis()),
                inHalfAMinute(), StorageService.BLOB, VERSION);
        return new DelegatedSas(terms, lent, "").token("shop", directory.secret);
    }
}
