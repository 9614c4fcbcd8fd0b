package io.lazuli.backup.routes;

import io.lazuli.admin.AdminErrors;
import io.lazuli.admin.AdminException;
import io.lazuli.admin.upload.RequestStream;
import io.lazuli.api.backup.BackupException;
import io.lazuli.backup.remote.Operation;
import io.lazuli.backup.remote.TransferServer;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.ext.web.RoutingContext;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** The calls of backups and restores that run elsewhere. */
public final class TransferRoutes {

    private static final int MAX_CALLS = 32;
    private static final long IDLE_THREAD_SECONDS = 10;

    private final TransferServer server;
    /** Platform threads: they compute for long, and virtual ones are not time-shared. */
    private final ExecutorService threads = new ThreadPoolExecutor(0, MAX_CALLS, IDLE_THREAD_SECONDS, TimeUnit.SECONDS,
            new SynchronousQueue<>(), Thread.ofPlatform().name("transfer-", 0).daemon().factory());

    public TransferRoutes(TransferServer server) {
        this.server = server;
    }

    /** Completes on the request's event loop. */
    public Future<Buffer> serve(RoutingContext request) {
        String name = request.pathParam("operation");
        Operation operation = Operation.ofPathName(name).orElse(null);
        if (operation == null) {
            return Future.failedFuture(new AdminException(404, "NotFound", "there is nothing at " + request.request().path()));
        }
        Context loop = request.vertx().getOrCreateContext();
        RequestStream body = new RequestStream(request.request(), loop);
        try {
            return Future.fromCompletionStage(CompletableFuture.supplyAsync(() -> call(operation, body), threads), loop);
        } catch (RejectedExecutionException e) {
            body.close();
            return Future.failedFuture(AdminErrors.busy("this node is already handling " + MAX_CALLS + " calls of backups"));
        }
    }

    private Buffer call(Operation operation, RequestStream body) {
        try (body) {
            return Buffer.buffer(server.serve(operation, body));
        } catch (IOException e) {
            throw new AdminException(400, "UploadBrokeOff", e.getMessage());
        } catch (BackupException e) {
            throw switch (e.reason()) {
                case BUSY -> new AdminException(503, "Unavailable", e.getMessage());
                case GONE -> new AdminException(410, "Gone", e.getMessage());
                case EXISTS -> new AdminException(409, "AlreadyExists", e.getMessage());
                case FAILED -> new AdminException(422, "TransferFailed", e.getMessage());
            };
        }
    }

    public void stop() {
        threads.shutdownNow();
    }
}
