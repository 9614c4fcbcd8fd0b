package io.lazuli.storage.protocol.http;

import static io.lazuli.storage.protocol.http.FakeDirectory.alice;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.security.BlobSas;
import io.lazuli.security.DelegatedSas;
import io.lazuli.security.DelegationKey;
import io.lazuli.security.SigningKey;
import io.lazuli.security.StorageService;
import io.lazuli.security.identity.IdentityException;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tokens and delegated signatures while the directory is slow, behind or away. */
class DataRolesTest extends BlobEdgeFixture {

    private static final String TOKEN = "Authorization: Bearer good";
    private static final String WRITER = "blob-data-contributor /container/box";
    private static final String BLOCK_BLOB = "x-ms-blob-type: BlockBlob";

    private final FakeDirectory directory = new FakeDirectory();

    @BeforeEach
    void startWithIdentities() throws IOException {
        start("", Optional.of(new StorageIdentities(directory, directory)));
        expect(201, "PUT /shop/safe?restype=container&" + ALL);
        put("safe/a");
        directory.set(alice(WRITER));
    }

    @Test
    void aMissingOrBadTokenGetsTheChallengeThatSdksCanRead() throws IOException {
        String challenge =
                "Bearer authorization_uri=https://127.0.0.1:1/TENANT/oauth2/authorize resource_id=https://storage.azure.com";
        assertEquals(challenge, expect(401, "GET /shop/box/a").header("WWW-Authenticate"));
        WireClient.Answer bad = expect(401, "GET /shop/box/a", "Authorization: bearer bad");
        assertEquals(challenge, bad.header("WWW-Authenticate"));
        assertEquals("InvalidAuthenticationInfo", bad.header("x-ms-error-code"));
    }

    @Test
    void aRoleThatThisNodeHasNotHeardOfYetCounts() throws IOException {
        directory.current = alice();
        assertHolds("box/a", expect(200, "GET /shop/box/a", TOKEN));
        assertHolds("box/a", expect(200, "GET /shop/box/a?" + signature("r")));
        assertHolds("AuthorizationPermissionMismatch", expect(403, "GET /shop/safe/a", TOKEN));
    }

    @Test
    void aRoleOnOneContainerRestoresNoOtherUnderItsName() throws IOException {
        String restore = "PUT /shop/box?restype=container&comp=undelete";
        assertHolds("AuthorizationPermissionMismatch",
                expect(403, restore, TOKEN, "x-ms-deleted-container-name: safe", "x-ms-deleted-container-version: 1"));
        assertHolds("x-ms-deleted-container-version", expect(400, restore, TOKEN, "x-ms-deleted-container-name: box"));
    }

    @Test
    void aDirectoryThatCannotTellAnswersBusy() throws IOException {
        directory.set(CompletableFuture.failedFuture(IdentityException.unavailable("no majority")));
        expect(503, "GET /shop/box/a", TOKEN);
        expect(503, "GET /shop/box/a?" + signature("r"));
    }

    @ParameterizedTest
    @CsvSource({"/shop/box/late, 201", "/shop/safe/late, 403", "/shop/box/late?comp=blocklist, 400"})
    void aBodyWaitsForTheDirectoryAndItsConnectionGoesOn(String path, int status) throws Exception {
        directory.set(new CompletableFuture<>());
        String body = "x".repeat(30_000);
        try (WireClient client = new WireClient(port)) {
            client.send(head("PUT " + path, TOKEN, BLOCK_BLOB, "Content-Length: " + body.length()) + body);
            directory.asked.acquire();
            directory.current.complete(alice(WRITER).join());
            assertEquals(status, client.answer().status());
            assertEquals(status == 201 ? body : "box/a",
                    client.send(head("GET " + (status == 201 ? path : "/shop/box/a"), TOKEN)).answer().body());
        }
    }

    @Test
    void aSenderWithoutARoleIsNotAskedForItsBody() throws IOException {
        directory.set(alice("blob-data-reader "));
        try (WireClient client = new WireClient(port)) {
            assertEquals(403, client.send(head("POST /shop?comp=batch", TOKEN, "Content-Length: 1000", "Expect: 100-continue"))
                    .answer().status());
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anUploadEndsWhenItsRoleOrItsKeyIsGone(boolean delegated) throws IOException {
        try (WireClient client = beginUpload(delegated ? "?" + signature("w") : "", delegated ? "Accept: */*" : TOKEN)) {
            if (delegated) {
                directory.secret = SigningKey.random(new SecureRandom());
            } else {
                directory.set(alice());
            }
            clock.advanceMillis(3_000);
            assertEquals(403, client.answer().status());
        }
        expect(404, "GET /shop/box/new?" + ALL);
    }

    @Test
    void anUploadThatEndsAfterItsRoleStoresNothing() throws IOException {
        try (WireClient client = beginUpload("?comp=block&blockid=AAAA", TOKEN)) {
            directory.set(alice());
            assertEquals(403, client.send("12").answer().status());
        }
        expect(404, "GET /shop/box/new?comp=blocklist&blocklisttype=all&" + ALL);
    }

    @Test
    void eachPartOfABatchNeedsItsOwnRole() throws IOException {
        directory.current = alice();
        directory.newest = alice(WRITER).thenApplyAsync(Function.identity());
        String parts = Stream.of("safe", "box").map(container -> "--b\r\nContent-Type: application/http\r\n"
                + "Content-Transfer-Encoding: binary\r\n\r\nDELETE /shop/" + container + "/a HTTP/1.1\r\n"
                + TOKEN + "\r\n\r\n\r\n").collect(Collectors.joining("", "", "--b--\r\n"));
        assertHolds("AuthorizationPermissionMismatch",
                send(202, "POST /shop?comp=batch", parts, TOKEN, "Content-Type: multipart/mixed; boundary=b"));
        expect(200, "GET /shop/safe/a?" + ALL);
        expect(404, "GET /shop/box/a?" + ALL);
    }

    @Test
    void theSourceOfACopyNeedsItsOwnRoleOrSignature() throws IOException {
        String safe = "x-ms-copy-source: http://localhost/shop/safe/a";
        String box = "x-ms-copy-source: http://localhost/shop/box/a";
        String now = "x-ms-requires-sync: true";
        expect(202, "PUT /shop/box/copy", TOKEN, box);
        assertHolds("CannotVerifyCopySource", expect(403, "PUT /shop/box/copy", TOKEN, safe));
        expect(403, "PUT /shop/box/copy?comp=block&blockid=AAAA", TOKEN, safe);
        expect(403, "PUT /shop/box/copy", TOKEN, box, now, "x-ms-copy-source-tag-option: COPY");
        expect(403, "PUT /shop/box/copy", TOKEN, box, "x-ms-source-if-tags: a = 'b'");
        expect(202, "PUT /shop/box/copy", TOKEN, safe + "?" + ALL);
        expect(403, "PUT /shop/box/copy?" + signature("w"), box);
        expect(202, "PUT /shop/safe/copy?" + ALL, box + "?" + signature("r"));
        expect(403, "PUT /shop/safe/copy?" + ALL, box + "?" + signature("w"));
        expect(202, "PUT /shop/safe/copy?" + ALL, box, now, "x-ms-copy-source-authorization: Bearer good");
        expect(403, "PUT /shop/safe/copy?" + ALL, box, now, "x-ms-copy-source-authorization: Bearer bad");
        expect(403, "PUT /shop/box/copy?" + ALL, safe, now, "x-ms-copy-source-authorization: Bearer good");
    }

    @Test
    void aDelegatedSignatureAllowsWhatBothItAndItsOwnerMay() throws IOException {
        expect(403, "DELETE /shop/box/a?" + signature("r"));
        expect(403, "GET /shop/box/a?comp=tags&" + signature("rt"));
        expect(403, "GET /shop/safe/a?" + signature("r"));
        expect(202, "DELETE /shop/box/a?" + signature("d"));
    }

    @Test
    void aKeyLastsSevenDaysAtMostAndIsOnlyForATokenWithARoleOnTheAccount() throws IOException {
        String line = "POST /shop?restype=service&comp=userdelegationkey";
        send(403, line, keyInfo(1), TOKEN);
        directory.set(alice("blob-delegator "));
        assertHolds("<SignedOid>" + FakeDirectory.ID + "<", send(200, line, keyInfo(7), TOKEN));
        assertHolds("InvalidXmlNodeValue", send(400, line, keyInfo(8), TOKEN));
        send(400, line, keyInfo(-1), TOKEN);
        send(403, line + "&" + ALL, keyInfo(1));
    }

    private String keyInfo(int days) {
        return "<KeyInfo><Expiry>" + now().plus(Duration.ofDays(days)) + "</Expiry></KeyInfo>";
    }

    private Instant now() {
        return Instant.ofEpochMilli(clock.epochMillis());
    }

    /** Of the container {@code box}. */
    private String signature(String letters) {
        DelegationKey key =
                DelegationKey.of(FakeDirectory.ID, "TENANT", now(), now().plusSeconds(3_600), StorageService.BLOB, VERSION);
        return new DelegatedSas(BlobSas.ofContainer(EXPIRY, "box", letters), key, "").token("shop", directory.secret);
    }

    private WireClient beginUpload(String query, String header) throws IOException {
        WireClient client = new WireClient(port);
        assertEquals(100, client.send(head("PUT /shop/box/new" + query, header, BLOCK_BLOB, "Content-Length: 2",
                "Expect: 100-continue")).answer().status());
        return client;
    }

    private static String head(String line, String... headers) {
        return line + " HTTP/1.1\r\nHost: localhost\r\nx-ms-version: " + VERSION + "\r\n" + String.join("\r\n", headers)
                + "\r\n\r\n";
    }
}
