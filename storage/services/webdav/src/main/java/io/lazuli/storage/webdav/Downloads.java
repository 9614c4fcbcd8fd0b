package io.lazuli.storage.webdav;

import static io.lazuli.kernel.Blocking.await;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.lazuli.security.HttpDates;
import io.lazuli.storage.model.StorageErrorCode;
import io.lazuli.storage.model.StorageException;
import io.lazuli.storage.partition.blob.BlobService.OpenBlob;
import io.lazuli.storage.partition.blob.BlobState;
import io.lazuli.storage.partition.blob.BlobTarget;
import io.lazuli.storage.partition.blob.ConditionCheck;
import io.lazuli.storage.partition.format.Ticks;
import io.lazuli.storage.partition.properties.AccessTier;
import io.lazuli.storage.protocol.blob.DownloadBody;
import io.lazuli.storage.protocol.http.Reply;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** GET and HEAD. Source: RFC 9110, 13 and 14. */
final class Downloads {

    private static final Pattern RANGE = Pattern.compile("(?i)bytes=([0-9]{0,18})-([0-9]{0,18})");
    private static final String TEXT = "text/plain; charset=utf-8";

    private Downloads() {}

    /** @param partial whether it answers a range */
    private record Stretch(long first, long lengthBytes, boolean partial) {}

    static Reply get(DavParts parts, DavCall call) {
        Resource found = call.existing(parts.drive());
        if (call.header("If") != null) {
            new Guard(parts, call, call.path()).requireIfHeader(found);
        }
        if (!(found instanceof Resource.File)) {
            return Reply.of(200, TEXT, "This is a folder. Open its address with a WebDAV client.\n".getBytes(UTF_8));
        }
        DavPath path = call.path();
        OpenBlob blob = await(parts.drive().blobs().open(path.account(), path.container(), new BlobTarget(path.name())))
                .orElseThrow(DavException::notFound);
        return answer(call, blob, parts.clock().epochMillis());
    }

    private static Reply answer(DavCall call, OpenBlob blob, long nowMillis) {
        BlobState state = blob.state();
        Resource.File file = new Resource.File(call.path(), state);
        file.requireComplete();
        StorageErrorCode unmet = ConditionCheck.read(Guard.httpConditions(call, nowMillis), state, nowMillis);
        if (unmet == StorageErrorCode.NOT_MODIFIED) {
            return described(Reply.empty(304), state);
        }
        if (unmet != null) {
            throw DavException.conditionFailed();
        }
        if (call.head().method().equals("HEAD")) {
            return described(Reply.ofHead(200, file.contentType(), state.lengthBytes()), state);
        }
        if (state.tier() == AccessTier.ARCHIVE) {
            throw new StorageException(StorageErrorCode.BLOB_ARCHIVED);
        }
        Stretch wanted = stretch(call, state);
        if (wanted.lengthBytes() <= 0) {
            return !wanted.partial() ? described(Reply.ofHead(200, file.contentType(), 0), state)
                    : Reply.empty(416).header("Content-Range", "bytes */" + state.lengthBytes());
        }
        OpenBlob begun = await(blob.begin(wanted.first(), wanted.lengthBytes()));
        if (!begun.state().etag().equals(state.etag())) {
            return answer(call, begun, nowMillis);
        }
        Reply reply = described(Reply.streaming(wanted.partial() ? 206 : 200, file.contentType(), wanted.lengthBytes(),
                new DownloadBody(begun.download(wanted.first(), wanted.lengthBytes()))), state);
        return !wanted.partial() ? reply : reply.header("Content-Range",
                "bytes " + wanted.first() + "-" + (wanted.first() + wanted.lengthBytes() - 1) + "/" + state.lengthBytes());
    }

    /** Several ranges, and a malformed one, are answered with the whole file. */
    private static Stretch stretch(DavCall call, BlobState state) {
        long size = state.lengthBytes();
        Stretch whole = new Stretch(0, size, false);
        Matcher range = RANGE.matcher(Objects.toString(call.header("Range"), ""));
        String ifRange = call.header("If-Range");
        if (!range.matches() || ifRange != null && !ifRange.equals(state.etag()) && !ifRange.equals(lastModified(state))) {
            return whole;
        }
        if (range.group(1).isEmpty()) {
            if (range.group(2).isEmpty()) {
                return whole;
            }
            long lengthBytes = Math.min(size, Long.parseLong(range.group(2)));
            return new Stretch(size - lengthBytes, lengthBytes, true);
        }
        long first = Long.parseLong(range.group(1));
        long last = range.group(2).isEmpty() ? Long.MAX_VALUE : Long.parseLong(range.group(2));
        return last < first ? whole : new Stretch(first, Math.min(last, size - 1) - first + 1, true);
    }

    private static Reply described(Reply reply, BlobState state) {
        return reply.header("ETag", state.etag()).header("Last-Modified", lastModified(state)).header("Accept-Ranges", "bytes");
    }

    /** Caches rely on it, so it is the time of the write and not the one that a client has stated. */
    private static String lastModified(BlobState state) {
        return HttpDates.format(Ticks.toEpochMillis(state.modifiedTicks()));
    }
}
