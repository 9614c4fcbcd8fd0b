package io.lazuli.sync.remote;

import io.lazuli.kernel.pacing.Backoff;
import io.lazuli.security.HttpDates;
import io.lazuli.storage.client.BlobCalls;
import io.lazuli.storage.client.BlobPaths;
import io.lazuli.storage.client.Retries;
import io.lazuli.storage.client.StorageAnswer;
import io.lazuli.storage.client.StorageClient;
import io.lazuli.storage.client.StorageRequest;
import io.lazuli.sync.RemoteException;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Sends the requests for one place. It repeats them only briefly, each time at the next node. After a failure it asks anew how
 * the container is reached, because nodes come and go and credentials change while sync runs. Any thread.
 */
public final class Connection implements AutoCloseable {

    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(30);
    /** A request gets more time for its body. Many share a slow line. */
    private static final long SLOWEST_BYTES_PER_SECOND = 4 << 10;
    private static final int MAX_ANSWER_BYTES = 32 << 20;
    /** Beyond one for each node. */
    private static final int SPARE_TRIES = 2;
    private static final Backoff PAUSES = Backoff.exponential(25, 500);
    private static final Duration MAX_RETRY_TIME = Duration.ofMinutes(3);
    private static final Duration MIN_ROUTE_AGE = Duration.ofSeconds(5);

    interface Parser<T> {
        T parse(byte[] body) throws IOException;
    }

    private record Route(Access access, StorageClient owner, StorageClient client, long madeNanos) {}

    /** The cloud's time at an instant of this machine. */
    private record Reading(String httpDate, Instant cloudTime, long nanos) {}

    private final RemoteLocation location;
    private final Supplier<Optional<Access>> finder;
    private final AtomicBoolean doubted = new AtomicBoolean();
    private volatile Route route;
    private volatile Reading reading = new Reading("", Instant.EPOCH, System.nanoTime());

    /** @param finder gives what would work now, or nothing if it cannot tell */
    public Connection(RemoteLocation location, Access access, Supplier<Optional<Access>> finder) {
        this.location = location;
        this.finder = finder;
        this.route = routeOf(access);
    }

    private static Route routeOf(Access access) {
        StorageClient client = new StorageClient(access.containerUrls(), access.credential(), CONNECT_TIMEOUT, MAX_ANSWER_BYTES)
                .trusting(access.trust()).onCallingThreads();
        return new Route(access, client, client, System.nanoTime());
    }

    public RemoteLocation location() {
        return location;
    }

    /** Of a name below the prefix. */
    String path(String name) {
        return "/" + BlobPaths.encode(location.prefix() + name);
    }

    /** Returns the last answer, whatever its status. */
    StorageAnswer send(StorageRequest request) throws RemoteException {
        return send(endpoint -> request, Duration.ofSeconds(request.body().contentLength() / SLOWEST_BYTES_PER_SECOND));
    }

    StorageAnswer send(Function<String, StorageRequest> requestAt, Duration moreTime) throws RemoteException {
        Route current = route();
        Retries retries = new Retries(
                StorageAnswer::isBusy, PAUSES, current.access().containerUrls().size() + SPARE_TRIES, MAX_RETRY_TIME);
        try {
            StorageAnswer answer = current.client().send(requestAt, ANSWER_TIMEOUT.plus(moreTime), retries);
            if (answer.isFaultOfService() || Refusals.isOfCredential(answer)) {
                doubted.set(true);
            }
            answer.header("Date").ifPresent(this::readClock);
            return answer;
        } catch (IOException e) {
            doubted.set(true);
            throw Refusals.of(e);
        } catch (InterruptedException e) {
            throw Refusals.interrupted();
        }
    }

    private Route route() {
        Route old = route;
        if (System.nanoTime() - old.madeNanos() < MIN_ROUTE_AGE.toNanos() || !doubted.getAndSet(false)) {
            return old;
        }
        Access access = finder.get().orElse(old.access());
        synchronized (this) {
            StorageClient owner = route.owner();
            if (access.containerUrls().equals(route.access().containerUrls())) {
                route = new Route(access, owner, owner.signedBy(access.credential()), System.nanoTime());
            } else {
                route = routeOf(access);
                owner.close();
            }
            return route;
        }
    }

    /** Returns only a success. */
    StorageAnswer call(StorageRequest request) throws RemoteException {
        return require(send(request));
    }

    StorageAnswer require(StorageAnswer answer) throws RemoteException {
        if (!answer.isOk()) {
            throw Refusals.of(answer, location);
        }
        return answer;
    }

    <T> T read(StorageAnswer answer, Parser<T> parser) throws RemoteException {
        try {
            return parser.parse(require(answer).body());
        } catch (IOException e) {
            throw Refusals.of(e);
        }
    }

    Optional<Head> head(String name) throws RemoteException {
        StorageAnswer answer = send(BlobCalls.properties(path(name)));
        return isAbsent(answer) ? Optional.empty() : Optional.of(new Head(name, require(answer)));
    }

    Head head(String name, String etag) throws RemoteException {
        return new Head(name, call(BlobCalls.properties(path(name)).with("If-Match", etag)));
    }

    static boolean isAbsent(StorageAnswer answer) {
        return answer.status() == HttpURLConnection.HTTP_NOT_FOUND && answer.code().equals("BlobNotFound");
    }

    /** Only on the blob with this ETag, or if there is none. */
    static StorageRequest conditional(StorageRequest write, Optional<String> expected) {
        return expected.map(etag -> write.with("If-Match", etag)).orElseGet(() -> write.with("If-None-Match", "*"));
    }

    /** What follows the path in the source of a copy. The version is empty for the current blob. */
    String sourceQuery(String versionQuery) {
        String signature = route.access().sourceQuery();
        String both = versionQuery + (versionQuery.isEmpty() || signature.isEmpty() ? "" : "&") + signature;
        return both.isEmpty() ? "" : "?" + both;
    }

    private void readClock(String httpDate) {
        if (!httpDate.equals(reading.httpDate())) {
            HttpDates.parse(httpDate)
                    .ifPresent(millis -> reading = new Reading(httpDate, Instant.ofEpochMilli(millis), System.nanoTime()));
        }
    }

    /** By the last answer, so that this machine's clock does not matter. */
    Instant cloudTime() {
        Reading last = reading;
        return last.cloudTime().plusNanos(System.nanoTime() - last.nanos());
    }

    @Override
    public void close() {
        route.owner().close();
    }
}
