package io.lazuli.cli.blob;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.lazuli.api.ApiJson;
import io.lazuli.api.ErrorReply;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.kernel.pacing.Backoff;
import io.lazuli.net.client.Trust;
import io.lazuli.storage.client.AccountSignature;
import io.lazuli.storage.client.BlobCalls;
import io.lazuli.storage.client.BlobChangeCalls;
import io.lazuli.storage.client.BlobXml;
import io.lazuli.storage.client.Credential;
import io.lazuli.storage.client.Retries;
import io.lazuli.storage.client.StorageAnswer;
import io.lazuli.storage.client.StorageClient;
import io.lazuli.storage.client.StorageRequest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

/**
 * Speaks the blob service of a cloud through its edge nodes, and words its failures for people. What may pass is tried again at
 * the next node, a bounded number of times. Any thread.
 */
final class BlobClient {

    static final String NO_BLOB = "there is no such blob (BlobNotFound)";

    private static final int MAX_TRIES = 6;
    /** In a row. Fewer may be the fault of single blobs. */
    private static final int MAX_GIVEN_UP_REQUESTS = 8;
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(2);
    /** For one block of at most 100 MiB, or one range. */
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(120);
    /** More than a range, a page of a list, or the list of all blocks of a blob. */
    private static final int MAX_ANSWER_BYTES = 64 << 20;
    private static final Retries RETRIES = new Retries(
            StorageAnswer::isFaultOfService, Backoff.exponential(200, 3_200), MAX_TRIES, REQUEST_TIMEOUT.multipliedBy(MAX_TRIES));
    private static final String CONTENT_TYPE = "x-ms-blob-content-type";

    private final StorageClient service;
    private final String firstEndpoint;
    private final Optional<AccountSignature> signature;
    private final String queryOfSource;
    private final AtomicInteger givenUpRequests = new AtomicInteger();

    /** Each endpoint has the account, as in {@code http://127.0.0.1:10000/devstoreaccount1}. */
    BlobClient(List<String> endpoints, AccountSignature signature, Trust trust) {
        // Each request gets a new signature, because a command that follows changes outlasts any one.
        this(endpoints, Optional.of(signature), "?" + signature.ofEverything(), Credential.signature(signature::ofEverything),
                trust);
    }

    /** Signs each request with the key itself, because a shared access signature learns no authors. */
    static BlobClient byKey(List<String> endpoints, String account, String key, Trust trust) {
        return new BlobClient(endpoints, Optional.empty(), "", Credential.blobKey(account, key), trust);
    }

    /** For a caller that may use the account's data, but not read its keys. The management API signs the requests. */
    static BlobClient byProxy(AdminClient admin, List<String> endpoints) {
        return new BlobClient(endpoints, Optional.empty(), "", BlobRoute.proxyCredential(admin), admin.trust());
    }

    private BlobClient(
            List<String> endpoints, Optional<AccountSignature> signature, String queryOfSource,
                    Credential credential, Trust trust) {
        this.firstEndpoint = endpoints.getFirst();
        this.signature = signature;
        this.queryOfSource = queryOfSource;
        this.service = new StorageClient(endpoints, credential,
                firstEndpoint.startsWith("https:") ? AdminClient.HANDSHAKE_TIMEOUT : CONNECT_TIMEOUT, MAX_ANSWER_BYTES)
                .trusting(trust);
    }

    /** The digest is Base64, and null if the blob has none. */
    record Properties(long lengthBytes, String etag, String contentMd5) {}

    private interface Parser<T> {
        T parse(byte[] body) throws IOException;
    }

    /** Empty if the key is not at hand. */
    Optional<AccountSignature> signature() {
        return signature;
    }

    /** Whether the cloud has stopped answering altogether. */
    boolean hasGivenUp() {
        return givenUpRequests.get() >= MAX_GIVEN_UP_REQUESTS;
    }

    /** Whether the last request has failed because the cloud did not answer it. */
    boolean isCloudAway() {
        return givenUpRequests.get() > 0;
    }

    /** The address without a signature. */
    String url(BlobAddress address) {
        return firstEndpoint + address.path();
    }

    void createContainer(String container) {
        BlobAddress address = new BlobAddress(container, "");
        StorageAnswer answer = send(address, BlobCalls.createContainer(address.path()));
        if (answer.status() != HttpURLConnection.HTTP_CONFLICT) {
            require(answer, container);
        }
    }

    void put(BlobAddress blob, byte[] bytes, String contentType) {
        call(blob, BlobCalls.put(blob.path(), bytes, bytes.length).with(CONTENT_TYPE, contentType));
    }

    /** The digest is Base64. */
    void putBlock(BlobAddress blob, String id, byte[] bytes, String md5) {
        call(blob, BlobCalls.putBlock(blob.path(), id, bytes, md5));
    }

    /** The digest is Base64, and of the whole blob. */
    void commit(BlobAddress blob, List<String> ids, String contentType, String md5) {
        call(blob, BlobCalls.commit(blob.path(), ids, md5).with(CONTENT_TYPE, contentType));
    }

    /** Lengths by id of what an upload that did not end has left; none if there is no such blob. */
    Map<String, Long> uncommittedBlocks(BlobAddress blob) {
        return find(blob, BlobCalls.uncommittedBlocks(blob.path())).map(answer -> parse(answer, BlobXml::blockLengths))
                .orElse(Map.of());
    }

    Optional<Properties> properties(BlobAddress blob) {
        return find(blob, BlobCalls.properties(blob.path())).map(answer -> new Properties(
                Long.parseLong(answer.header("Content-Length").orElse("0")), answer.header("ETag").orElse(""),
                answer.header("Content-MD5").orElse(null)));
    }

    /** Of the state with that ETag. */
    byte[] range(BlobAddress blob, long offset, int length, String etag) {
        return call(blob, BlobCalls.range(blob.path(), offset, length).with("If-Match", etag)).body();
    }

    /** The delimiter is empty for none, and the marker for the start. */
    BlobXml.Page list(BlobAddress prefix, String delimiter, String marker) {
        BlobAddress container = new BlobAddress(prefix.container(), "");
        StorageRequest request = BlobCalls.list(container.path(), prefix.name(), delimiter, marker, OptionalInt.empty());
        return parse(require(send(container, request), prefix), BlobXml::page);
    }

    /** The cursor is empty for the one of now. */
    BlobChangeCalls.Page changes(BlobAddress prefix, String cursor, Duration maxWait, boolean provenance) {
        BlobAddress container = new BlobAddress(prefix.container(), "");
        StorageAnswer answer = send(container, new BlobChangeCalls.Query(
                container.path(), prefix.name(), cursor, maxWait, BlobChangeCalls.MAX_RESULTS, provenance).request());
        return parse(require(answer, prefix), BlobChangeCalls::page);
    }

    /** False if it was not there. */
    boolean delete(BlobAddress blob) {
        return find(blob, BlobCalls.delete(blob.path())).isPresent();
    }

    /** Begins a copy within the service; its state: {@code success} or {@code pending}. */
    String copy(BlobAddress from, BlobAddress to) {
        // A node takes a source at another node's address for a foreign one, which it may refuse.
        return stateOfCopy(require(send(to, endpoint -> BlobCalls.copy(endpoint + from.path() + queryOfSource, to.path())), to));
    }

    String copyState(BlobAddress blob) {
        return stateOfCopy(call(blob, BlobCalls.properties(blob.path())));
    }

    private static String stateOfCopy(StorageAnswer answer) {
        return answer.header("x-ms-copy-status").orElse("success");
    }

    private StorageAnswer call(BlobAddress blob, StorageRequest request) {
        return require(send(blob, request), blob);
    }

    /** Empty if there is no such blob. */
    private Optional<StorageAnswer> find(BlobAddress blob, StorageRequest request) {
        StorageAnswer answer = send(blob, request);
        return answer.status() == HttpURLConnection.HTTP_NOT_FOUND ? Optional.empty() : Optional.of(require(answer, blob));
    }

    private StorageAnswer send(BlobAddress address, StorageRequest request) {
        return send(address, endpoint -> request);
    }

    private StorageAnswer send(BlobAddress address, Function<String, StorageRequest> requestAt) {
        String failure;
        try {
            StorageAnswer answer = service.send(requestAt, REQUEST_TIMEOUT, RETRIES);
            if (!answer.isFaultOfService()) {
                givenUpRequests.set(0);
                return answer;
            }
            failure = ("HTTP status " + answer.status() + " " + answer.code()).strip();
        } catch (IOException e) {
            failure = e.getMessage() == null ? e.getClass().getSimpleName() : e.getMessage();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CliException("interrupted");
        }
        givenUpRequests.incrementAndGet();
        throw new CliException(address + ": the cloud failed " + MAX_TRIES + " times, at last with: " + failure
                + "; 'lazuli status' shows what is wrong");
    }

    private static StorageAnswer require(StorageAnswer answer, Object what) {
        if (answer.status() >= HttpURLConnection.HTTP_BAD_REQUEST) {
            throw new CliException(what + ": " + refusal(answer));
        }
        return answer;
    }

    private static String refusal(StorageAnswer answer) {
        boolean hasMessage = answer.header("Content-Type").orElse("").contains("xml") && answer.body().length > 0;
        if (answer.header("Content-Type").orElse("").contains("json") && answer.body().length > 0) {
            // The management API has refused to pass the request on.
            ErrorReply.Problem problem = parse(answer, body -> ApiJson.read(new String(body, UTF_8), ErrorReply.class)).error();
            return problem == null ? answer.cause() : problem.message() + " (" + problem.code() + ")";
        }
        return switch (answer.code()) {
            case "BlobNotFound" -> NO_BLOB;
            case "ContainerNotFound" -> "there is no such container (ContainerNotFound)";
            default -> hasMessage ? parse(answer, BlobXml::errorMessage) + " (" + answer.cause() + ")" : answer.cause();
        };
    }

    private static <T> T parse(StorageAnswer answer, Parser<T> parser) {
        try {
            return parser.parse(answer.body());
        } catch (IOException | UncheckedIOException e) {
            throw new CliException("the cloud sent an answer that this program cannot read: " + e.getMessage());
        }
    }
}
