package io.lazuli.storage.client;

import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * How files and folders are stored as blobs. A file is a block blob under its own path, with a type by its extension and the
 * digest of its bytes. An empty folder is the empty blob {@code PATH/}. Times and folders are written as rclone writes them.
 *
 * <p>Other clients can change a blob's bytes and keep its metadata or digest. So these are hints, and no reason to drop content.
 */
public final class FileBlobs {

    public static final String MODIFIED = "mtime";
    public static final String EXECUTABLE = "executable";
    public static final String FOLDER = "hdi_isfolder";

    /** Of the empty blob that stands for a folder. */
    public static final Map<String, String> FOLDER_METADATA = Map.of(FOLDER, "true");

    private static final String METADATA_HEADER = "x-ms-meta-";
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSSSSSSSS'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

    private FileBlobs() {}

    public static String contentType(String name) {
        return ContentTypes.of(name);
    }

    /** The metadata of a file. */
    public static Map<String, String> metadata(Instant modified, boolean executable) {
        String time = TIME.format(modified);
        return executable ? Map.of(MODIFIED, time, EXECUTABLE, "true") : Map.of(MODIFIED, time);
    }

    /** A request that also sets this metadata, in place of all that the blob has. */
    public static StorageRequest withMetadata(StorageRequest request, Map<String, String> metadata) {
        Map<String, String> headers = new HashMap<>(request.headers());
        metadata.forEach((key, value) -> headers.put(METADATA_HEADER + key, value));
        return new StorageRequest(request.method(), request.resource(), headers, request.body());
    }

    /** {@link BlobCalls#put} or {@link BlobCalls#commit}, with the type and the metadata of a file. */
    public static StorageRequest asFile(StorageRequest write, String name, Instant modified, boolean executable) {
        return withMetadata(write.with("x-ms-blob-content-type", contentType(name)), metadata(modified, executable));
    }

    /** Writes the blob of a folder. The path is what {@link BlobCalls#path} gives, with or without a slash at its end. */
    public static StorageRequest putFolder(String path) {
        return withMetadata(BlobCalls.put(path.endsWith("/") ? path : path + "/", new byte[0], 0), FOLDER_METADATA);
    }

    /** The metadata in the headers of an answer, by keys in lower case. */
    public static Map<String, String> metadataOf(StorageAnswer answer) {
        return answer.headersAfter(METADATA_HEADER);
    }

    /** When the file was last changed. It is empty if the metadata has no such time; then the blob's own time counts. */
    public static Optional<Instant> modified(Map<String, String> metadata) {
        try {
            return value(metadata, MODIFIED).map(time -> OffsetDateTime.parse(time).toInstant());
        } catch (DateTimeParseException otherMeaning) {
            return Optional.empty();
        }
    }

    public static boolean isExecutable(Map<String, String> metadata) {
        return isSet(metadata, EXECUTABLE);
    }

    /** Other tools leave out the slash or the mark. A blob with bytes is never a folder. */
    public static boolean isFolder(String name, long lengthBytes, Map<String, String> metadata) {
        return lengthBytes == 0 && (name.endsWith("/") || isSet(metadata, FOLDER));
    }

    private static boolean isSet(Map<String, String> metadata, String key) {
        return value(metadata, key).filter("true"::equalsIgnoreCase).isPresent();
    }

    /** Keys keep the case in which a client has sent them. */
    private static Optional<String> value(Map<String, String> metadata, String key) {
        return metadata.entrySet().stream().filter(entry -> entry.getKey().equalsIgnoreCase(key))
                .map(Map.Entry::getValue).findFirst();
    }
}
