package io.lazuli.sync.remote;

import io.lazuli.security.HttpDates;
import io.lazuli.storage.client.FileBlobs;
import io.lazuli.storage.client.StorageAnswer;
import io.lazuli.storage.client.StorageRequest;
import io.lazuli.sync.Remote;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What the headers of an answer say about a blob.
 *
 * <p>The metadata {@code blocks} is the <i>seal</i> of a blob whose block ids are hashes. It has the hash of the list, and the
 * cloud's time when sync wrote it. Another client may put other bytes under the same ids and keep the metadata. The blob is then
 * younger than its seal, and its ids are not believed.
 */
record Head(String name, StorageAnswer answer) {

    private static final String SEAL = "blocks";
    /** From the making of a seal until its request is committed. A seal that took longer only costs a whole transfer. */
    private static final Duration SEAL_TAKES = Duration.ofSeconds(30);
    private static final Set<String> UNFINISHED = Set.of("pending", "failed", "aborted");

    static Remote.Kind kind(String name, long lengthBytes, Map<String, String> metadata, String copyStatus) {
        return UNFINISHED.contains(copyStatus) ? Remote.Kind.INCOMPLETE
                : FileBlobs.isFolder(name, lengthBytes, metadata) ? Remote.Kind.FOLDER : Remote.Kind.FILE;
    }

    static StorageRequest sealed(StorageRequest write, String listHash, Instant cloudTime) {
        return FileBlobs.withMetadata(write, Map.of(SEAL, listHash + " " + cloudTime.getEpochSecond()));
    }

    String text(String header) {
        return answer.header(header).orElse("");
    }

    String etag() {
        return text("ETag");
    }

    /** Of the whole blob, also in the answer for a range. */
    long lengthBytes() {
        return Long.parseLong(answer.header("Content-Range").map(range -> range.substring(range.indexOf('/') + 1))
                .or(() -> answer.header("Content-Length")).orElse("0"));
    }

    String md5() {
        return answer.header("x-ms-blob-content-md5").orElse(text("Content-MD5"));
    }

    String copyStatus() {
        return text("x-ms-copy-status");
    }

    Remote.Blob blob() {
        Map<String, String> metadata = FileBlobs.metadataOf(answer);
        return new Remote.Blob(kind(name, lengthBytes(), metadata, copyStatus()), etag(), lengthBytes(), new Remote.Attributes(
                FileBlobs.modified(metadata).orElseGet(() -> time("Last-Modified")), FileBlobs.isExecutable(metadata)), md5());
    }

    Instant time(String header) {
        return Instant.ofEpochMilli(HttpDates.parse(text(header)).orElse(0));
    }

    /** The hash of its list of blocks, if its seal holds. */
    Optional<String> seal() {
        String[] words = FileBlobs.metadataOf(answer).getOrDefault(SEAL, "").split(" ");
        if (words.length != 2 || !words[1].matches("\\d{1,12}")) {
            return Optional.empty();
        }
        Instant latest = Instant.ofEpochSecond(Long.parseLong(words[1])).plus(SEAL_TAKES);
        return Optional.of(words[0]).filter(hash -> !time("Last-Modified").isAfter(latest));
    }

    boolean seals(Blocks blocks) {
        return seal().filter(Blocks.hash(blocks.committed())::equals).isPresent();
    }

    /** For a write that keeps these bytes: with other attributes, a fresh seal if this one holds, and the metadata of others. */
    StorageRequest passOn(StorageRequest write, Remote.Attributes attributes, Instant cloudTime) {
        Map<String, String> metadata = new HashMap<>(FileBlobs.metadataOf(answer));
        metadata.keySet().removeAll(Set.of(SEAL, FileBlobs.EXECUTABLE));
        metadata.putAll(FileBlobs.metadata(attributes.modified(), attributes.executable()));
        StorageRequest request = FileBlobs.withMetadata(write, metadata);
        return seal().map(hash -> sealed(request, hash, cloudTime)).orElse(request);
    }
}
