package io.lazuli.storage.webdav;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.lazuli.security.HttpDates;
import io.lazuli.storage.client.FileBlobs;
import io.lazuli.storage.partition.blob.BlobLimits;
import io.lazuli.storage.partition.blob.BlobState;
import io.lazuli.storage.partition.format.Ticks;
import java.time.Instant;
import java.util.Base64;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.xml.namespace.QName;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What WebDAV keeps in the metadata of a blob: the time of a file, and the properties that clients have set. */
final class FileMetadata {

    /** Its value is Base64 of the properties' elements. */
    private static final String PROPERTIES = "webdav_properties";
    private static final Pattern SECONDS = Pattern.compile("(-?[0-9]{1,11})(\\.[0-9]*)?");
    private static final Logger LOG = LoggerFactory.getLogger(FileMetadata.class);

    private FileMetadata() {}

    /** Seconds since 1970, as clients of ownCloud state times. */
    static Optional<Instant> parseSeconds(String text) {
        Matcher seconds = SECONDS.matcher(text.strip());
        return seconds.matches() ? Optional.of(Instant.ofEpochSecond(Long.parseLong(seconds.group(1)))) : Optional.empty();
    }

    /** The time that a client has stated, else that of the write. HTTP's dates do not reach beyond 1970 and 9999. */
    static long modifiedMillis(BlobState blob) {
        return FileBlobs.modified(blob.metadata())
                .map(time -> Math.clamp(time.getEpochSecond(), 0, HttpDates.MAX_EPOCH_MILLIS / 1_000) * 1_000)
                .orElseGet(() -> Ticks.toEpochMillis(blob.modifiedTicks()));
    }

    /** For new content. All stays but the time, which is left out if there is no room for it. */
    static Map<String, String> rewritten(Resource old, Instant modified) {
        Map<String, String> kept = with(with(old.metadata(), FileBlobs.FOLDER, null), FileBlobs.MODIFIED, null);
        Map<String, String> timed = withTime(kept, modified);
        return fits(timed) ? timed : kept;
    }

    static Map<String, String> withTime(Map<String, String> metadata, Instant modified) {
        return with(metadata, FileBlobs.MODIFIED, FileBlobs.metadata(modified, false).get(FileBlobs.MODIFIED));
    }

    /** Other programs can write any metadata, so the value is parsed like a request. */
    static Map<QName, Xml> properties(Map<String, String> metadata) {
        Map<QName, Xml> properties = new LinkedHashMap<>();
        metadata.forEach((key, value) -> {
            if (key.equalsIgnoreCase(PROPERTIES)) {
                try {
                    String elements = new String(Base64.getDecoder().decode(value), UTF_8);
                    Xml.parse(("<D:prop xmlns:D=\"DAV:\">" + elements + "</D:prop>").getBytes(UTF_8)).children().stream()
                            .filter(property -> !LiveProperties.isProtected(property.name()))
                            .forEach(property -> properties.put(property.name(), property));
                } catch (IllegalArgumentException | DavException damaged) {
                    LOG.debug("the properties of a blob cannot be read: {}", damaged.getMessage());
                }
            }
        });
        return properties;
    }

    /** Empty if they could not be stored or read back. */
    static Optional<Map<String, String>> withProperties(Map<String, String> metadata, Collection<Xml> properties) {
        byte[] elements = properties.stream().map(Xml::write).collect(Collectors.joining()).getBytes(UTF_8);
        return Optional.of(with(metadata, PROPERTIES, elements.length == 0 ? null : Base64.getEncoder().encodeToString(elements)))
                .filter(changed -> fits(changed) && properties(changed).size() == properties.size());
    }

    private static boolean fits(Map<String, String> metadata) {
        return metadata.entrySet().stream().mapToInt(entry -> entry.getKey().length() + entry.getValue().length()).sum()
                <= BlobLimits.MAX_METADATA_BYTES;
    }

    /** Keys compare without their case. A null value removes the key. */
    private static Map<String, String> with(Map<String, String> metadata, String key, String value) {
        Map<String, String> changed = new LinkedHashMap<>(metadata);
        changed.keySet().removeIf(key::equalsIgnoreCase);
        if (value != null) {
            changed.put(key, value);
        }
        return changed;
    }
}
