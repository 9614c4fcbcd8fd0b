package io.lazuli.samples.teamsite.documents;

import com.azure.storage.blob.models.BlobProperties;
import com.azure.storage.blob.models.BlobType;
import com.azure.storage.blob.models.CopyStatusType;
import com.azure.storage.blob.models.LeaseStatusType;
import java.net.URI;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A blob as it was when it was asked for.
 *
 * @param md5 empty if there is none that its content must have
 * @param metadata by keys in lower case
 * @param copySource the address from which it was copied, or empty
 */
record Blob(String etag, long size, String md5, Instant writtenAt, Map<String, String> metadata, State state, boolean locked,
        String copySource, Provenance provenance) {

    /** The metadata of synced folders and drives. */
    static final String MODIFIED = "mtime";
    static final String FOLDER = "hdi_isfolder";
    /** Has the token of an {@link Intent}. */
    static final String INTENT = "teamsite_intent";

    private static final Logger LOG = LoggerFactory.getLogger(Blob.class);
    private static final Instant END_OF_TIME = Instant.parse("9999-01-01T00:00:00Z");

    /** Only a whole blob has bytes that may be used. */
    enum State { WHOLE, COPYING, COPY_FAILED }

    static Blob of(BlobProperties blob, Provenance provenance) {
        Map<String, String> metadata = new HashMap<>();
        blob.getMetadata().forEach((key, value) -> metadata.put(key.toLowerCase(Locale.ROOT), value));
        // Append and page blobs keep their digest when they change.
        boolean digest = blob.getContentMd5() != null && blob.getBlobType() == BlobType.BLOCK_BLOB;
        CopyStatusType copy = blob.getCopyStatus();
        return new Blob(blob.getETag(), blob.getBlobSize(), digest ? HexFormat.of().formatHex(blob.getContentMd5()) : "",
                blob.getLastModified().toInstant(), metadata, copy == null || copy == CopyStatusType.SUCCESS ? State.WHOLE
                        : copy == CopyStatusType.PENDING ? State.COPYING : State.COPY_FAILED,
                blob.getLeaseStatus() == LeaseStatusType.LOCKED, Objects.toString(blob.getCopySource(), ""), provenance);
    }

    String path() {
        return provenance.file().path();
    }

    boolean isWhole() {
        return state == State.WHOLE;
    }

    /** Whether it is the document's file. A storage that tells no ids leaves only the path to go by. */
    boolean isFileOf(Document document) {
        return provenance.file().id().isEmpty() || provenance.file().equals(document.file());
    }

    /** Whether the cloud has copied it from that version. @param container with its account, as in an address */
    boolean isCopyOf(Library.Version version, String container) {
        try {
            URI source = URI.create(copySource);
            return Objects.toString(source.getPath(), "").endsWith("/" + container + "/" + version.path())
                    && Objects.toString(source.getQuery(), "").contains("versionid=" + version.id());
        } catch (IllegalArgumentException e) {
            LOG.debug("The source of a copy is no address of a version", e);
            return false;
        }
    }

    boolean isFolder(String path) {
        return size == 0 && (path.endsWith("/") || "true".equalsIgnoreCase(metadata.get(FOLDER)));
    }

    Instant modifiedAt() {
        try {
            return Optional.ofNullable(metadata.get(MODIFIED)).map(time -> OffsetDateTime.parse(time).toInstant())
                    .filter(Blob::isPlausible).orElse(writtenAt);
        } catch (DateTimeParseException e) {
            LOG.debug("The metadata {} has another meaning here", MODIFIED, e);
            return writtenAt;
        }
    }

    static boolean isPlausible(Instant time) {
        return time.isAfter(Instant.EPOCH) && time.isBefore(END_OF_TIME);
    }

    Optional<UUID> intent() {
        return Optional.ofNullable(metadata.get(INTENT))
                .filter(token -> token.matches("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}"))
                .map(UUID::fromString);
    }

    /** The metadata for another content. Sync's digest of the former one would hide the change from other computers. */
    static Map<String, String> forNewContent(Map<String, String> former, Instant modified) {
        Map<String, String> metadata = new HashMap<>(former);
        metadata.keySet().removeAll(Set.of("blocks", FOLDER));
        metadata.put(MODIFIED, DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSSSSSSSS'Z'", Locale.ROOT)
                .format(modified.atOffset(ZoneOffset.UTC)));
        return metadata;
    }
}
