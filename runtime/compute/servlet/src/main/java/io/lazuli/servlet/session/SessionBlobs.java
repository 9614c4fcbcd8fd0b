package io.lazuli.servlet.session;

import io.lazuli.kernel.Clock;
import io.lazuli.kernel.pacing.Backoff;
import io.lazuli.security.ConnectionString;
import io.lazuli.security.HttpDates;
import io.lazuli.security.StorageService;
import io.lazuli.storage.client.BlobCalls;
import io.lazuli.storage.client.BlobXml;
import io.lazuli.storage.client.Credential;
import io.lazuli.storage.client.Retries;
import io.lazuli.storage.client.RoleCredential;
import io.lazuli.storage.client.StorageAnswer;
import io.lazuli.storage.client.StorageClient;
import io.lazuli.storage.client.StorageRequest;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.eclipse.jetty.http.HttpStatus;

/** The blobs of one role's sessions. An {@link IOException} is a failure of the storage. Blocks; any thread. */
final class SessionBlobs implements AutoCloseable {

    static final int MAX_SESSION_BYTES = 4 << 20;

    /** Outlasts a change of leaders. A read and a write together stay below the gateway's {@code silence-timeout}. */
    static final Duration PATIENCE = Duration.ofSeconds(20);

    private static final Duration TRY_TIMEOUT = Duration.ofSeconds(5);
    private static final Retries PATIENT = new Retries(
            answer -> answer.isBusy() || answer.code().equals("ContainerBeingDeleted"), Backoff.exponential(20, 1_000),
            Integer.MAX_VALUE, PATIENCE);
    private static final int PAGE_BLOBS = 1_000;
    /** The dates of HTTP have no fractions of seconds. */
    private static final long DATE_ERROR_MILLIS = 1_000;

    /** A version of a blob. Its bytes are left out if it is the known one. Its age is at least the one given. */
    record Found(String etag, long ageMillis, Optional<byte[]> bytes) {}

    /** Is given the name of a blob. */
    interface Visitor {
        void visit(String name) throws IOException;
    }

    private final StorageClient client;
    private final String container;
    private final String prefix;
    /** While an outage lasts longer than the patience, requests fail after one try and do not use up the threads. */
    private volatile boolean failing;

    /** @param folder {@code CONTAINER/ROLE} */
    SessionBlobs(Map<String, String> variables, String folder) {
        Optional<ConnectionString> storage =
                Optional.ofNullable(variables.get("AZURE_STORAGE_CONNECTION_STRING")).map(ConnectionString::parse);
        String endpoint = storage.flatMap(ConnectionString::blobEndpoint).map(URI::toString)
                .or(() -> Optional.ofNullable(variables.get("AZURE_STORAGEBLOB_RESOURCEENDPOINT"))).orElseThrow(
                        () -> new IllegalStateException("'sessions = stored' needs blobs, and this node knows no blob endpoint"));
        Optional<Credential> key =
                storage.map(own -> Credential.sharedKey(StorageService.BLOB, own.account(), own.key(), Clock.system()));
        NodeTokens tokens = new NodeTokens(variables.get("LAZULI_SESSIONS_ENDPOINT"), variables.get("LAZULI_SESSIONS_HEADER"));
        this.client = new StorageClient(List.of(endpoint), new RoleCredential(key, tokens, Clock.system()), TRY_TIMEOUT,
                MAX_SESSION_BYTES);
        this.container = BlobCalls.path(folder.substring(0, folder.indexOf('/')));
        this.prefix = folder.substring(folder.indexOf('/') + 1) + "/";
    }

    /** An id comes from a stranger and lets its holder in, so it gets into no address and no log of the storage. */
    String nameOf(String id) {
        try {
            return prefix + HexFormat.of().formatHex(
                    MessageDigest.getInstance("SHA-256").digest(id.getBytes(StandardCharsets.UTF_8)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }

    /** Empty if there is no such blob. */
    Optional<Found> read(String name, Optional<String> knownEtag) throws IOException {
        StorageRequest get = StorageRequest.of("GET", pathOf(name));
        StorageAnswer answer = send(knownEtag.map(etag -> get.with("If-None-Match", etag)).orElse(get));
        return switch (answer.status()) {
            case HttpStatus.NOT_FOUND_404 -> Optional.empty();
            case HttpStatus.NOT_MODIFIED_304 -> Optional.of(new Found(knownEtag.orElseThrow(), 0, Optional.empty()));
            default -> Optional.of(new Found(header(answer, "ETag"),
                    Math.max(0, date(answer, "Date") - date(answer, "Last-Modified") - DATE_ERROR_MILLIS),
                    Optional.of(answer.body())));
        };
    }

    /**
     * Returns the new ETag, or nothing if the blob is not the expected one. That includes a repeated write whose first try has
     * succeeded.
     *
     * @param expectedEtag empty for a new blob
     */
    Optional<String> write(String name, byte[] bytes, Optional<String> expectedEtag) throws IOException {
        StorageRequest put = BlobCalls.put(pathOf(name), bytes, bytes.length)
                .with(expectedEtag.isPresent() ? "If-Match" : "If-None-Match", expectedEtag.orElse("*"));
        StorageAnswer answer = send(put);
        if (answer.code().equals("ContainerNotFound") && expectedEtag.isEmpty()) {
            send(BlobCalls.createContainer(container));
            answer = send(put);
        }
        return isOther(answer) ? Optional.empty() : Optional.of(header(answer, "ETag"));
    }

    /** Returns whether this call has deleted it. */
    boolean delete(String name, Optional<String> expectedEtag) throws IOException {
        StorageRequest delete = BlobCalls.delete(pathOf(name));
        StorageAnswer answer = send(expectedEtag.map(etag -> delete.with("If-Match", etag)).orElse(delete));
        return !isOther(answer) && successful(answer).isOk();
    }

    void forEachOlderThan(Duration age, Visitor visitor) throws IOException {
        String marker = "";
        do {
            StorageAnswer answer = send(BlobCalls.list(container, prefix, "", marker, OptionalInt.of(PAGE_BLOBS)));
            if (answer.status() == HttpStatus.NOT_FOUND_404) {
                return;
            }
            long latestMillis = date(answer, "Date") - age.toMillis();
            BlobXml.Page page = BlobXml.page(answer.body());
            for (BlobXml.Listed blob : page.blobs()) {
                if (blob.modified().toEpochMilli() <= latestMillis) {
                    visitor.visit(blob.name());
                }
            }
            marker = page.nextMarker();
        } while (!marker.isEmpty());
    }

    private String pathOf(String name) {
        return container + BlobCalls.path(name);
    }

    private static boolean isOther(StorageAnswer answer) {
        return answer.status() == HttpStatus.NOT_FOUND_404 || answer.code().equals("ConditionNotMet")
                || answer.code().equals("BlobAlreadyExists");
    }

    private static StorageAnswer successful(StorageAnswer answer) throws IOException {
        if (!answer.isOk()) {
            throw new IOException("the storage answers " + answer.cause());
        }
        return answer;
    }

    private static String header(StorageAnswer answer, String name) throws IOException {
        return successful(answer).header(name).orElseThrow(() -> new IOException("the storage has sent no " + name));
    }

    private static long date(StorageAnswer answer, String name) throws IOException {
        return HttpDates.parse(header(answer, name)).orElseThrow(() -> new IOException("the storage's " + name + " is no date"));
    }

    /** An application may leave its thread interrupted, which must not cost its session. */
    private StorageAnswer send(StorageRequest request) throws IOException {
        boolean interrupted = Thread.interrupted();
        boolean answered = false;
        try {
            StorageAnswer answer = client.send(request, TRY_TIMEOUT, failing ? Retries.NONE : PATIENT);
            answered = !answer.isBusy();
            return answer;
        } catch (InterruptedException e) {
            interrupted = true;
            throw new InterruptedIOException("the request was interrupted");
        } finally {
            failing = !answered;
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    @Override
    public void close() {
        client.close();
    }
}
