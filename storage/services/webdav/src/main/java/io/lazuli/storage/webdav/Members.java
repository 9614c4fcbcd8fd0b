package io.lazuli.storage.webdav;

import io.lazuli.security.identity.DataAction;
import io.lazuli.storage.partition.blob.BlobState;
import io.lazuli.storage.protocol.http.Progress;
import io.lazuli.storage.protocol.http.Reply;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Works on the many blobs of a folder, some at a time. It blocks. */
final class Members {

    /** Of one node. Each holds the states of its blobs in memory. */
    private static final int MAX_FOLDERS = 8;
    private static final long MAX_WAIT_SECONDS = 15;
    private static final int AT_ONCE = 16;
    /** After so many the rest is left alone. */
    private static final int MAX_FAILURES = 100;
    /** What one blob counts for the pace that a lasting request must keep. */
    private static final int STEP_BYTES = 64 << 10;

    private final Executor threads;
    private final Semaphore folders = new Semaphore(MAX_FOLDERS, true);

    Members(Executor threads) {
        this.threads = threads;
    }

    record Failure(DavPath path, String href, DavException cause) {}

    /** Runs a request, in its turn if it is about a folder. */
    Reply inTurn(boolean folder, Supplier<Reply> request) {
        if (!folder) {
            return request.get();
        }
        try {
            if (folders.tryAcquire(MAX_WAIT_SECONDS, TimeUnit.SECONDS)) {
                try {
                    return request.get();
                } finally {
                    folders.release();
                }
            }
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        }
        throw DavException.busy("Too many folders are being copied, moved or deleted. Try again.");
    }

    /** Returns when no step runs any more. All blobs were done if there is no failure. */
    List<Failure> each(DavCall call, DavPath container, List<BlobState> blobs, Progress progress, Consumer<BlobState> step) {
        Queue<BlobState> left = new ConcurrentLinkedQueue<>(blobs);
        Queue<Failure> failures = new ConcurrentLinkedQueue<>();
        Runnable worker = () -> {
            for (BlobState blob = left.poll(); blob != null && failures.size() < MAX_FAILURES; blob = left.poll()) {
                try {
                    step.accept(blob);
                } catch (RuntimeException failure) {
                    DavPath path = container.ofBlob(blob.name());
                    failures.add(new Failure(
                            path, path.href(Resource.marksFolder(blob)), DavException.of(failure, call.head().requestId())));
                }
                progress.moved(STEP_BYTES);
            }
        };
        CompletableFuture.allOf(Stream.generate(() -> CompletableFuture.runAsync(worker, threads))
                .limit(Math.min(AT_ONCE, blobs.size())).toArray(CompletableFuture<?>[]::new)).join();
        return List.copyOf(failures);
    }

    /**
     * Deletes blobs that are unchanged. The marks of folders go last, and stay if any file has stayed.
     *
     * @param drives gives the drive that attributes the deletion of a blob
     * @param container any path in it
     */
    List<Failure> delete(DavCall call, Function<BlobState, Drive> drives, Guard guard, DavPath container, List<BlobState> blobs,
            Progress progress) {
        Consumer<BlobState> step = blob -> {
            call.require(DataAction.WRITE_BLOBS, container);
            guard.requireUnlockedWithParent(container.ofBlob(blob.name()));
            drives.apply(blob).delete(container, blob, guard.leaseFor(container, blob));
        };
        Map<Boolean, List<BlobState>> marks = blobs.stream().collect(Collectors.partitioningBy(Resource::marksFolder));
        List<Failure> failures = each(call, container, marks.get(false), progress, step);
        return failures.isEmpty() ? each(call, container, marks.get(true), progress, step) : failures;
    }

    /** The failure of a single file is the status of the answer. Those in a folder are listed. */
    static Reply report(List<Failure> failures, boolean folder) {
        if (!folder) {
            throw failures.getFirst().cause();
        }
        return Multistatus.of(failures.stream().map(failure -> Multistatus.failure(failure.href(), failure.cause()))
                .collect(Collectors.joining()));
    }

    /** Nobody has seen such a blob in a list, so nobody means to delete it. */
    static void requireVisible(DavPath container, List<BlobState> blobs) {
        for (BlobState blob : blobs) {
            if (!(Resource.marksFolder(blob) ? container.ofBlob(blob.name()) : container.withName(blob.name())).isAddressable()) {
                throw new DavException(409, "The folder holds the blob " + blob.name()
                        + ", which WebDAV cannot show. Delete or rename that with another tool.");
            }
        }
    }
}
