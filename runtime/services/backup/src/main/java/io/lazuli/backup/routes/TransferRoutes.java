package io.lazuli.backup.routes;

import io.lazuli.api.ApiException;
import io.lazuli.api.Call;
import io.lazuli.api.Routes;
import io.lazuli.api.backup.BackupException;
import io.lazuli.api.backup.TransferApi;
import io.lazuli.backup.remote.Operation;
import io.lazuli.backup.remote.TransferServer;
import java.io.IOException;
import java.io.InputStream;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** The calls of backups and restores that run elsewhere. */
public final class TransferRoutes implements AutoCloseable {

    private static final int MAX_CALLS = 32;
    private static final long IDLE_THREAD_SECONDS = 10;

    private final TransferServer server;
    /** Platform threads: they compute for long, and virtual ones are not time-shared. */
    private final ExecutorService threads = new ThreadPoolExecutor(0, MAX_CALLS, IDLE_THREAD_SECONDS, TimeUnit.SECONDS,
            new SynchronousQueue<>(), Thread.ofPlatform().name("transfer-", 0).daemon().factory());

    public TransferRoutes(TransferServer server) {
        this.server = server;
    }

    public void addTo(Routes routes) {
        routes.serve(TransferApi.CALL, this::serve);
    }

    private CompletionStage<byte[]> serve(TransferApi.Transfer request, Call call) {
        Operation operation = Operation.ofPathName(request.operation())
                .orElseThrow(() -> ApiException.nothingAt(TransferApi.CALL.uri(request)));
        // The audit log only counts the other calls, of which one run makes thousands.
        if (operation == Operation.CHECKPOINT) {
            call.note("a backup begins");
            call.disclose();
        } else if (operation == Operation.FINISH || operation == Operation.END) {
            call.note(operation == Operation.END ? "a restore ends" : "an item is restored");
        }
        InputStream body = call.stream();
        try {
            return CompletableFuture.supplyAsync(() -> call(operation, body), threads);
        } catch (RejectedExecutionException e) {
            throw ApiException.busy("this node is already handling " + MAX_CALLS + " calls of backups");
        }
    }

    private byte[] call(Operation operation, InputStream body) {
        try {
            return server.serve(operation, body);
        } catch (IOException e) {
            throw new ApiException(400, "UploadBrokeOff", e.getMessage());
        } catch (BackupException e) {
            throw switch (e.reason()) {
                case BUSY -> new ApiException(503, "Unavailable", e.getMessage());
                case WORKING -> new ApiException(503, TransferApi.WORKING, e.getMessage());
                case GONE -> new ApiException(410, "Gone", e.getMessage());
                case EXISTS -> new ApiException(409, "AlreadyExists", e.getMessage());
                case FAILED -> new ApiException(422, "TransferFailed", e.getMessage());
            };
        }
    }

    /** Interrupts the calls that are under way. For after the server has stopped. */
    @Override
    public void close() {
        threads.shutdownNow();
    }
}
