package io.lazuli.backup;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.lazuli.api.backup.BackupException;
import io.lazuli.api.backup.BackupException.Reason;
import io.lazuli.api.backup.TransferJson;
import io.lazuli.backup.destination.Destination;
import io.lazuli.backup.pack.DamageException;
import io.lazuli.kernel.files.Sha256;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The manifests of a destination. A generation's id is the end of its interval and the first digits of its manifest's SHA-256.
 *
 * @param readable the oldest first
 * @param unreadable what is wrong with the file, by id
 */
record Manifests(List<Found> readable, Map<String, String> unreadable) {

    private static final Pattern FILE = Pattern.compile("generations/([0-9]{8}-[0-9]{6}-[0-9a-f]{8})\\.json");
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("uuuuMMdd-HHmmss", Locale.ROOT)
            .withZone(ZoneOffset.UTC);
    private static final String NEEDS_LATER_VERSION = "needs a later Lazuli";
    private static final int CHECKSUM_DIGITS = 8;
    private static final int MAX_FILE_BYTES = 16 << 20;

    /** @param written by the destination's clock */
    record Found(String id, Manifest manifest, Instant written) {

        Generation generation() {
            return manifest.describe(id);
        }
    }

    static Manifests read(Destination destination) {
        List<Found> readable = new ArrayList<>();
        Map<String, String> unreadable = new TreeMap<>();
        list(destination).forEach((id, written) -> {
            try {
                destination.read(fileOf(id), 0, MAX_FILE_BYTES)
                        .ifPresent(bytes -> readable.add(new Found(id, parse(id, bytes), written)));
            } catch (DamageException e) {
                unreadable.put(id, e.getMessage());
            }
        });
        readable.sort(Comparator.comparing(found -> found.manifest().end()));
        return new Manifests(readable, unreadable);
    }

    /** Says of each unreadable generation what that means, for a person and by id. */
    Map<String, String> whyUnreadable() {
        Map<String, String> lines = new TreeMap<>();
        unreadable.forEach((id, problem) -> lines.put(id, "backup " + id + (isOfLaterVersion(id)
                ? " " + problem : " is damaged, and nothing can be restored from it")));
        return lines;
    }

    /** Such a generation is unreadable, but not damaged. */
    boolean isOfLaterVersion(String id) {
        return unreadable.getOrDefault(id, "").endsWith(NEEDS_LATER_VERSION);
    }

    static List<String> ids(Destination destination) {
        return List.copyOf(list(destination).keySet());
    }

    /** When each was written, by id. */
    private static Map<String, Instant> list(Destination destination) {
        Map<String, Instant> written = new TreeMap<>();
        for (Destination.Listed file : destination.list("generations")) {
            Matcher name = FILE.matcher(file.name());
            if (name.matches()) {
                written.put(name.group(1), file.modified());
            }
        }
        return written;
    }

    /** Before a lock is left in a folder that was named by mistake. */
    static void requireAny(Destination destination) {
        if (ids(destination).isEmpty()) {
            throw new BackupException(Reason.FAILED, destination + " holds no finished backup");
        }
    }

    /** Returns the id. */
    static String write(Destination destination, Manifest manifest) {
        byte[] bytes;
        try {
            bytes = (TransferJson.MAPPER.writerWithDefaultPrettyPrinter().writeValueAsString(manifest) + "\n")
                    .getBytes(StandardCharsets.UTF_8);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("a manifest has only strings and numbers", e);
        }
        String id = timeOf(manifest.end()) + "-" + checksum(bytes);
        destination.write(fileOf(id), bytes);
        return id;
    }

    static String fileOf(String id) {
        return "generations/" + id + ".json";
    }

    /** As an id begins. Such texts sort as their times do. */
    static String timeOf(Instant time) {
        return TIME.format(time);
    }

    static String timeOf(String id) {
        return id.substring(0, id.lastIndexOf('-'));
    }

    private static Manifest parse(String id, byte[] bytes) {
        if (!id.endsWith(checksum(bytes))) {
            throw new DamageException("has changed since it was written");
        }
        try {
            JsonNode json = TransferJson.MAPPER.readTree(bytes);
            int version = json.path("version").asInt();
            if (version != Manifest.VERSION && version != Manifest.VERSION_WITH_DATABASES) {
                throw new DamageException("has format version " + version + ", and " + NEEDS_LATER_VERSION);
            }
            return TransferJson.MAPPER.treeToValue(json, Manifest.class);
        } catch (IOException e) {
            throw new DamageException("is no manifest that this Lazuli can read");
        }
    }

    private static String checksum(byte[] bytes) {
        return Sha256.of(bytes).substring(0, CHECKSUM_DIGITS);
    }
}
