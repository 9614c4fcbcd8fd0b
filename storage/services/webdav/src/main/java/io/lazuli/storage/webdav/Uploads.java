package io.lazuli.storage.webdav;

import static io.lazuli.kernel.Blocking.await;

import io.lazuli.kernel.Failures;
import io.lazuli.security.identity.DataAction;
import io.lazuli.storage.client.FileBlobs;
import io.lazuli.storage.model.StorageErrorCode;
import io.lazuli.storage.model.StorageException;
import io.lazuli.storage.partition.blob.BlobConditions;
import io.lazuli.storage.partition.blob.BlobDraft;
import io.lazuli.storage.partition.blob.BlobHeaders;
import io.lazuli.storage.partition.blob.BlobService;
import io.lazuli.storage.partition.blob.BlobService.Received;
import io.lazuli.storage.partition.blob.BlobState;
import io.lazuli.storage.partition.blob.ContainerCommand;
import io.lazuli.storage.partition.blob.ContainerState;
import io.lazuli.storage.partition.blob.NewContent;
import io.lazuli.storage.protocol.http.BodyStream;
import io.lazuli.storage.protocol.http.Reply;
import java.time.Instant;
import java.util.Base64;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** PUT and MKCOL. Source: RFC 4918, 9.7 and 9.3. */
final class Uploads {

    private Uploads() {}

    /** What a request may replace, and the conditions that this is still so. */
    private record Place(Resource found, BlobConditions conditions) {}

    static Reply put(DavParts parts, DavCall call, BodyStream body) {
        DavPath path = call.path();
        DavCall.requireWritable(path);
        if (call.header("Content-Range") != null) {
            throw new DavException(400, "Parts of files cannot be written.");
        }
        Optional<Instant> stated = Optional.ofNullable(call.header("X-OC-Mtime")).map(text -> FileMetadata.parseSeconds(text)
                .orElseThrow(() -> new DavException(400, "X-OC-Mtime must be seconds since 1970.")));
        call.requireRoom();
        if (body.lengthBytes() < 0 || body.lengthBytes() > NewContent.MAX_INLINE_BYTES || call.header("Expect") != null) {
            // A client should not send much in vain.
            place(parts, call);
        }
        Drive drive = parts.drive();
        Received received = drive.receive(path, body.lengthBytes(), upload -> pipe(body, upload));
        requireWhole(call, received);
        call.require(DataAction.WRITE_BLOBS, path);
        Instant modified = stated.orElseGet(() -> Instant.ofEpochMilli(parts.clock().epochMillis()));
        return Guard.untilUndisturbed(() -> {
            Place place = place(parts, call);
            drive.keepVersions(path);
            BlobDraft draft = Drive.draft(headers(path, received.md5()), FileMetadata.rewritten(place.found(), modified));
            BlobState stored = drive.put(path, draft, received.content(), place.conditions());
            Reply reply = Reply.empty(place.found().exists() ? 204 : 201).header("ETag", stored.etag());
            return stated.isPresent() ? reply.header("X-OC-Mtime", "accepted") : reply;
        });
    }

    /** The edge limits how long it takes. A client that gives up is no failure of the server. */
    private static void pipe(BodyStream body, BlobService.Upload upload) {
        body.pipeTo(upload::write).exceptionally(failure -> {
            Throwable cause = Failures.cause(failure);
            throw cause instanceof StorageException ended && ended.error() == StorageErrorCode.OPERATION_TIMED_OUT
                    ? new DavException(408, "The upload has broken off.") : Failures.unchecked(cause);
        }).toCompletableFuture().join();
    }

    /** Clients name types at random, so the extension decides, as it does for sync. */
    static BlobHeaders headers(DavPath path, byte[] md5) {
        return new BlobHeaders(FileBlobs.contentType(path.name()), null, null, null, null, md5);
    }

    private static Place place(DavParts parts, DavCall call) {
        DavPath path = call.path();
        Resource found = parts.drive().resolve(path, false);
        if (found instanceof Resource.Folder || call.namesFolder()) {
            throw new DavException(405, "That is the address of a folder.");
        }
        Guard guard = new Guard(parts, call, path);
        guard.requireConditions(found);
        guard.requireUnlocked(path);
        if (!found.exists()) {
            parts.drive().requireParent(path);
            guard.requireUnlocked(path.parent());
        }
        return new Place(found, guard.replacing(path, found.blob()));
    }

    /** Finder sends its files in chunks, of which some proxies pass on nothing. Its own header tells the true length. */
    private static void requireWhole(DavCall call, Received received) {
        String length = call.header("X-Expected-Entity-Length");
        if (length != null && !length.equals(Long.toString(received.lengthBytes()))) {
            throw new DavException(400, received.lengthBytes() + " bytes have come, not what X-Expected-Entity-Length says.");
        }
        String md5 = call.header("Content-MD5");
        if (md5 != null && !md5.equals(Base64.getEncoder().encodeToString(received.md5()))) {
            throw new DavException(400, "The bytes do not match Content-MD5.");
        }
    }

    static Reply makeFolder(DavParts parts, DavCall call) {
        if (call.header("Transfer-Encoding") != null || !Objects.toString(call.header("Content-Length"), "0").equals("0")) {
            throw new DavException(415, "MKCOL takes no body.");
        }
        DavPath path = call.path();
        Drive drive = parts.drive();
        Resource found = drive.resolve(path, true);
        if (found.exists()) {
            throw taken();
        }
        call.requireRoom();
        if (!path.isInContainer() && !path.container().startsWith("$")) {
            await(drive.blobs().changeContainer(
                    path.account(), path.container(), new ContainerCommand.Create(Map.of(), ContainerState.PublicAccess.NONE))
                    .exceptionally(Uploads::containerRefused));
            return Reply.empty(201);
        }
        DavCall.requireWritable(path.withName(path.prefix()));
        drive.requireParent(path);
        Guard guard = new Guard(parts, call, path);
        guard.requireConditions(found);
        guard.requireUnlockedWithParent(path);
        drive.keepVersions(path);
        if (!drive.markFolder(path)) {
            throw taken();
        }
        return Reply.empty(201);
    }

    private static ContainerState containerRefused(Throwable failure) {
        Throwable cause = Failures.cause(failure);
        throw cause instanceof StorageException refused && refused.error() == StorageErrorCode.CONTAINER_ALREADY_EXISTS
                ? taken() : Failures.unchecked(cause);
    }

    private static DavException taken() {
        return new DavException(405, "A file or folder of that name exists.");
    }
}
