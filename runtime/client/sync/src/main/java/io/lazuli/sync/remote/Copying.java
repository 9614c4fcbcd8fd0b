package io.lazuli.sync.remote;

import io.lazuli.kernel.pacing.Backoff;
import io.lazuli.security.PercentCoding;
import io.lazuli.storage.client.BlobCalls;
import io.lazuli.storage.client.FileBlobs;
import io.lazuli.storage.client.StorageAnswer;
import io.lazuli.storage.client.StorageRequest;
import io.lazuli.sync.Remote;
import io.lazuli.sync.RemoteException;
import io.lazuli.sync.RemoteException.Reason;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * One copy or move inside the cloud. It keeps the ids of the blocks.
 *
 * @param versionQuery names a version of the source; empty for the current blob
 */
record Copying(Connection cloud, Head source, String versionQuery, String name, Optional<String> expected) {

    private static final System.Logger LOG = System.getLogger(Copying.class.getName());
    private static final Backoff POLLS = Backoff.exponential(20, 1_000);
    /** About ten minutes. Another node takes a copy up sooner. */
    private static final int MAX_POLLS_WITHOUT_PROGRESS = 600;
    private static final Set<String> DESTINATION_EXISTS = Set.of("BlobAlreadyExists", "MoveSourceKept");
    private static final String COPY_ID = "x-ms-copy-id";
    private static final String PROGRESS = "x-ms-copy-progress";

    Remote.Blob run(Remote.Attributes attributes) throws RemoteException {
        String from = cloud.path(source.name());
        AtomicInteger tries = new AtomicInteger();
        // A node takes a source at another node's address for a foreign one.
        StorageAnswer answer = cloud.send(endpoint -> {
            tries.incrementAndGet();
            StorageRequest copy = BlobCalls.copy(endpoint + from + cloud.sourceQuery(versionQuery), cloud.path(name));
            return Connection.conditional(
                    source.passOn(copy, attributes, cloud.cloudTime()).with("x-ms-source-if-match", source.etag()), expected);
        }, Duration.ZERO);
        Head begun = new Head(name, answer);
        if (!answer.isOk()) {
            // A copy that was repeated fails at its own result.
            begun = (tries.get() > 1 ? cloud.head(name) : Optional.<Head>empty())
                    .filter(head -> !expected.equals(Optional.of(head.etag())) && head.blob().attributes().equals(attributes)
                            && head.text("x-ms-copy-source").split("\\?", 2)[0].endsWith(from) && head.md5().equals(source.md5())
                            && head.text(PROGRESS).endsWith("/" + source.lengthBytes()))
                    .orElseThrow(() -> Refusals.of(answer, cloud.location()));
        }
        return finish(awaitSuccess(begun).etag(), begun.etag(), attributes);
    }

    /** Empty if the cloud has done nothing, as one does that knows no moves. */
    Optional<Remote.Moved> move() throws RemoteException {
        AtomicInteger tries = new AtomicInteger();
        StorageAnswer answer = sendMove(tries);
        if (!answer.isOk()) {
            RemoteException refusal = Refusals.of(answer, cloud.location());
            if (refusal.reason() == Reason.UNREACHABLE) {
                throw refusal;
            }
            // A move that was repeated fails at its own result. The changes tell what has become of both names.
            if (DESTINATION_EXISTS.contains(answer.code()) || (tries.get() > 1 && cloud.head(name).isPresent())) {
                throw new RemoteException(Reason.CHANGED, "it has changed in the cloud during the move", refusal);
            }
            LOG.log(System.Logger.Level.DEBUG, "the cloud does not move " + source.name(), refusal);
            return Optional.empty();
        }
        Head begun = new Head(name, answer);
        boolean pending = begun.copyStatus().equals("pending");
        String etag = pending ? awaitSuccess(begun).etag() : begun.etag();
        // Only a repeat of the request deletes the source. A deletion by sync would make a copy of the move.
        boolean complete = !pending || sendMove(tries).status() == HttpURLConnection.HTTP_CREATED;
        return Optional.of(new Remote.Moved(finish(etag, "", source.blob().attributes()), complete));
    }

    private StorageAnswer sendMove(AtomicInteger tries) throws RemoteException {
        return cloud.send(endpoint -> {
            tries.incrementAndGet();
            return StorageRequest.of("PUT", cloud.path(name) + "?comp=move&source="
                    + PercentCoding.encode(cloud.location().prefix() + source.name()))
                    .with("x-ms-source-if-match", source.etag());
        }, Duration.ZERO);
    }

    private static void pause(int polls) throws RemoteException {
        try {
            Thread.sleep(POLLS.delay(polls));
        } catch (InterruptedException e) {
            throw Refusals.interrupted();
        }
    }

    /** @param sealed the ETag with which the blob has got a fresh seal, if any */
    private Remote.Blob finish(String copied, String sealed, Remote.Attributes attributes) throws RemoteException {
        String etag = retyped(copied);
        // Whatever has come after the request may have made the blob younger than its seal.
        if (source.seal().isPresent() && !etag.equals(sealed)) {
            etag = HttpRemote.setMetadata(cloud, source, name, etag, attributes);
        }
        return new Remote.Blob(Remote.Kind.FILE, etag, source.lengthBytes(), attributes, source.md5());
    }

    private Head awaitSuccess(Head begun) throws RemoteException {
        Head now = begun;
        int idle = 0;
        for (int polls = 1; now.copyStatus().equals("pending"); polls++) {
            if (idle == MAX_POLLS_WITHOUT_PROGRESS) {
                throw new RemoteException(Reason.UNREACHABLE, "a copy inside the cloud does not get on");
            }
            pause(polls);
            Head next = cloud.head(name).filter(head -> head.text(COPY_ID).equals(begun.text(COPY_ID)))
                    .orElseThrow(() -> new RemoteException(Reason.CHANGED, "it has changed in the cloud during the copy"));
            idle = next.text(PROGRESS).equals(now.text(PROGRESS)) ? idle + 1 : 0;
            now = next;
        }
        if (now.copyStatus().equals("success")) {
            return now;
        }
        // Where the copy has replaced a blob, a deletion would remove that file on other devices.
        if (expected.isEmpty()) {
            cloud.call(BlobCalls.delete(cloud.path(name)).with("If-Match", now.etag()));
        }
        throw new RemoteException(Reason.REFUSED, "the copy inside the cloud has failed" + (expected.isEmpty() ? ""
                : " and has left the blob empty; what it had is its newest version, which 'lazuli sync restore' brings back"));
    }

    /** A copy has the type of its source, but the new name may have another extension. Returns the last ETag. */
    private String retyped(String etag) throws RemoteException {
        String type = FileBlobs.contentType(name);
        if (type.equals(FileBlobs.contentType(source.name()))) {
            return etag;
        }
        StorageRequest retype = StorageRequest.of("PUT", cloud.path(name) + "?comp=properties")
                .with("x-ms-blob-content-type", type).with("If-Match", etag);
        return new Head(name, cloud.call(
                source.md5().isEmpty() ? retype : retype.with("x-ms-blob-content-md5", source.md5()))).etag();
    }
}
