package io.lazuli.host.queue;

import io.lazuli.host.HostSettings.QueueSettings;
import io.lazuli.host.log.CurrentRequest;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.pacing.Backoff;
import io.lazuli.net.client.TrustFiles;
import io.lazuli.role.RoleQueue;
import io.lazuli.role.RoleStorageException;
import io.lazuli.role.delivery.QueueOptions;
import io.lazuli.security.StorageService;
import io.lazuli.spec.instance.StorageAccess;
import io.lazuli.storage.client.Credential;
import io.lazuli.storage.client.Retries;
import io.lazuli.storage.client.RoleCredential;
import io.lazuli.storage.client.StorageAnswer;
import io.lazuli.storage.client.StorageClient;
import io.lazuli.storage.client.StorageRequest;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest.BodyPublishers;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Sends requests of roles to the queue service, with the account's key or the deployment's token. A process shares connections.
 * What is busy, cannot be reached or does not answer is tried again with a growing back-off for {@code retry-for},
 * at the next endpoint where there are several. Bounded by its callers: one request per role thread, which waits for it.
 */
public final class QueueClient {

    /** 32 messages of 64 KiB, every byte escaped, and then some. */
    private static final int MAX_RESPONSE_BYTES = 16 << 20;
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(2);
    private static final Credential ANONYMOUS = (method, uri, headers) -> new Credential.Signed(uri, headers);

    private final StorageAccess access;
    private final QueueSettings settings;
    /** Empty for a role with an identity. */
    private final Optional<Credential> key;
    private final StorageClient service;

    public QueueClient(StorageAccess access, QueueSettings settings) {
        this(access, settings, Clock.system());
    }

    QueueClient(StorageAccess access, QueueSettings settings, Clock machine) {
        this.access = access;
        this.settings = settings;
        this.key = Optional.of(access).filter(StorageAccess::hasKey)
                .map(own -> Credential.sharedKey(StorageService.QUEUE, own.account(), own.accountKey(), machine));
        // All bodies are in memory, so no step blocks. On other threads each would add to the time of every request.
        this.service = new StorageClient(
                access.queueEndpoints().stream().map(URI::toString).toList(), key.orElse(ANONYMOUS), CONNECT_TIMEOUT,
                MAX_RESPONSE_BYTES, Runnable::run)
                .trusting(TrustFiles.trustOfThisProcess());
    }

    private QueueClient(QueueClient shared, RoleCredential.Tokens tokens) {
        this.access = shared.access;
        this.settings = shared.settings;
        this.key = shared.key;
        this.service = shared.service.signedBy(new RoleCredential(key, tokens, Clock.system()));
    }

    /** The same client for one run. It sends these tokens if it has no key, or when the account's keys are off. */
    public QueueClient with(RoleCredential.Tokens tokens) {
        return new QueueClient(this, tokens);
    }

    /** A client with the same settings for another account or key. */
    public QueueClient with(StorageAccess other) {
        return new QueueClient(other, settings);
    }

    public StorageAccess access() {
        return access;
    }

    /**
     * @param stopped ends what waits for messages
     * @throws IllegalArgumentException if no queue can have this name
     */
    public RoleQueue queue(String name, CompletableFuture<Void> stopped) {
        QueueOptions.checkName(name, "");
        return new HttpRoleQueue(name, this, stopped);
    }

    /**
     * Blocks until there is an answer that is final, whatever its status, or none within {@code retry-for}.
     *
     * @param resource what follows the account in the path, with its query
     * @param body empty for none
     */
    StorageAnswer send(String method, String resource, byte[] body) {
        StorageRequest request = request(method, resource);
        return send(body.length == 0 ? request : request.with("Content-Type", "application/xml").withBody(body, body.length),
                Duration.ZERO, new CompletableFuture<>()).orElseThrow();
    }

    private Optional<StorageAnswer> send(StorageRequest request, Duration maxWait, CompletableFuture<Void> givenUp) {
        Retries retries = new Retries(
                StorageAnswer::isBusy, Backoff.exponential(settings.minBackoffMillis(), settings.maxBackoffMillis()),
                Integer.MAX_VALUE, maxWait.plusMillis(settings.retryForMillis()));
        try {
            return service.send(request, maxWait.plusMillis(settings.requestTimeoutMillis()), retries, givenUp);
        } catch (IOException e) {
            throw new RoleStorageException(0, "", "the queue service cannot be reached: " + e, e);
        } catch (InterruptedException e) {
            throw interrupted(e);
        }
    }

    /**
     * Gets what the service may take its time for.
     *
     * @param maxWait what each try may last longer than others
     * @return empty if {@code givenUp} was completed before there was an answer
     */
    Optional<StorageAnswer> sendPatiently(String resource, Duration maxWait, CompletableFuture<Void> givenUp) {
        return send(request("GET", resource), maxWait, givenUp);
    }

    private static StorageRequest request(String method, String resource) {
        return new StorageRequest(method, "/" + resource, CurrentRequest.traceHeaders(), BodyPublishers.noBody());
    }

    /** Returns early when {@code givenUp} is completed. */
    void pause(Duration duration, CompletableFuture<Void> givenUp) {
        try {
            StorageClient.pause(duration, givenUp);
        } catch (InterruptedException e) {
            throw interrupted(e);
        }
    }

    private static RoleStorageException interrupted(InterruptedException e) {
        Thread.currentThread().interrupt();
        return new RoleStorageException(0, "", "interrupted while waiting for the queue service", e);
    }
}
