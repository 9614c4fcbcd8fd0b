package io.lazuli.cli.backup;

import io.lazuli.api.backup.BackupException;
import io.lazuli.api.backup.BackupException.Reason;
import io.lazuli.api.backup.TransferApi;
import io.lazuli.api.storage.AccountApi;
import io.lazuli.backup.remote.Connection;
import io.lazuli.backup.remote.Operation;
import io.lazuli.backup.remote.RemoteCloud;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.admin.AdminException;
import io.lazuli.cli.admin.StallWatch;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;

/** The calls of a backup or restore to one node's management API. A call may take long, but not stand still for long. */
public record NodeConnection(AdminClient admin, String endpoint) implements Connection {

    /** Longer than a node waits for the rest of its cloud. */
    private static final Duration MAX_SILENCE = Duration.ofSeconds(70);
    /** These look at whole accounts, or wait until a deployment is removed. */
    private static final Duration MAX_LONG_SILENCE = Duration.ofMinutes(5);

    /** The cloud as backups and restores see it. Fails at once if no node answers or the token is wrong. */
    public static RemoteCloud toCloud(AdminClient admin) {
        admin.call(AccountApi.LIST, new AccountApi.ListAccounts(null, null));
        AdminClient ofCloud = admin.inProject(Optional.empty()).impatient(AdminClient.UPLOAD_TIMEOUT);
        return new RemoteCloud(admin.endpoints().stream().map(endpoint -> new NodeConnection(ofCloud, endpoint)).toList());
    }

    @Override
    public byte[] call(Operation operation, InputStream body, long lengthBytes) throws IOException {
        WatchedBody watched = new WatchedBody(body);
        Future<HttpResponse<byte[]>> answer = admin.sendTo(endpoint, TransferApi.CALL,
                new TransferApi.Transfer(operation.pathName()),
                BodyPublishers.fromPublisher(BodyPublishers.ofInputStream(() -> watched), lengthBytes));
        try {
            boolean slow = operation == Operation.CHECKPOINT || operation == Operation.BEGIN || operation == Operation.FINISH;
            return result(watched.watch.await(answer, slow ? MAX_LONG_SILENCE : MAX_SILENCE, endpoint + " was silent"));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new BackupException(Reason.FAILED, "interrupted", e);
        } catch (ExecutionException e) {
            if (watched.failure != null) {
                throw watched.failure;
            }
            throw new IOException(endpoint + " does not answer", e.getCause());
        }
    }

    private byte[] result(HttpResponse<byte[]> response) {
        int status = response.statusCode();
        if (status == 200) {
            return response.body();
        }
        AdminException refusal = admin.refusal(status, new String(response.body(), StandardCharsets.UTF_8));
        String message = refusal.getMessage();
        throw switch (status) {
            case 400, 502, 503, 504 ->
                    new BackupException(TransferApi.WORKING.equals(refusal.code()) ? Reason.WORKING : Reason.BUSY, message);
            case 404 -> new BackupException(Reason.FAILED,
                    endpoint + " runs a version of Lazuli without backups; upgrade it first");
            case 409 -> new BackupException(Reason.EXISTS, message);
            case 410 -> new BackupException(Reason.GONE, message);
            default -> new BackupException(Reason.FAILED, message);
        };
    }

    /** Knows when it was last read, and keeps its own failure apart from those of the connection. */
    private static final class WatchedBody extends FilterInputStream {

        private final StallWatch watch = new StallWatch();
        private volatile RuntimeException failure;

        WatchedBody(InputStream body) {
            super(body);
        }

        @Override
        public int read(byte[] target, int offset, int length) throws IOException {
            try {
                return super.read(target, offset, length);
            } catch (RuntimeException e) {
                failure = e;
                throw new IOException(e);
            } finally {
                watch.moved();
            }
        }
    }
}
