package io.lazuli.storage.webdav;

import io.lazuli.kernel.Clock;
import io.lazuli.security.AccountKeys;
import io.lazuli.security.identity.DevicePasswords;
import io.lazuli.storage.partition.blob.BlobService;
import io.lazuli.storage.protocol.http.FinishedRequest;
import io.lazuli.storage.protocol.http.HttpEdge;
import io.lazuli.storage.protocol.http.HttpEdgeSettings;
import io.lazuli.storage.protocol.http.RequestListener;
import io.lazuli.storage.protocol.http.ServiceRequest;
import io.lazuli.storage.store.RowStore;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** WebDAV on one node. It keeps no state: any node answers for every file and lock. */
public final class DavServer implements AutoCloseable {

    private final ExecutorService threads = Executors.newThreadPerTaskExecutor(Thread.ofVirtual().name("webdav").factory());
    private final Map<Integer, LongAdder> requests = new ConcurrentHashMap<>();
    private final DavParts parts;

    public DavServer(BlobService blobs, RowStore store, AccountKeys accounts, Clock clock) {
        Drive drive = new Drive(blobs);
        Locks locks = new Locks(new LockRows(store), drive, clock);
        this.parts = new DavParts(drive, locks, new Members(threads), accounts, threads, clock);
    }

    /**
     * Completes when the port is open; fails if it cannot be opened.
     *
     * @param listeners those of the blob port, which meter, limit and log
     */
    public CompletionStage<HttpEdge> listen(Vertx vertx, HttpEdgeSettings settings, String host, int port,
            DevicePasswords passwords, List<RequestListener> listeners) {
        Stream<RequestListener> own = Stream.of(
                request -> requests.computeIfAbsent(request.status(), status -> new LongAdder()).increment());
        return HttpEdge.start(vertx, settings, host, port, () -> new DavProtocol(parts, passwords), parts.clock(),
                Stream.concat(own, listeners.stream().map(OfAccounts::new)).toArray(RequestListener[]::new));
    }

    /** To be called every second. It blocks. */
    public void expireLocks() {
        parts.locks().expire();
    }

    /** Of the whole cloud, as this node has last seen them. */
    public int locks() {
        return parts.locks().count();
    }

    /** Since the node has started, by the status of the answer. */
    public Map<Integer, Long> requests() {
        return requests.entrySet().stream().collect(Collectors.toMap(Map.Entry::getKey, entry -> entry.getValue().sum()));
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }

    /** Listeners take a success for proof that the account exists and pays. OPTIONS and the root succeed without one. */
    private record OfAccounts(RequestListener listener) implements RequestListener {

        @Override
        public void admit(ServiceRequest request) {
            if (request.credentials().areOfAccount()) {
                listener.admit(request);
            }
        }

        @Override
        public void finished(FinishedRequest request) {
            if (request.credentials().areOfAccount() || request.status() >= 400) {
                listener.finished(request);
            }
        }
    }
}
