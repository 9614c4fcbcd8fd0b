package io.lazuli.backup;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.lazuli.backup.api.BackupException;
import io.lazuli.backup.api.BackupException.Reason;
import io.lazuli.backup.api.TransferJson;
import io.lazuli.backup.destination.Destination;
import io.lazuli.backup.pack.DamageException;
import io.lazuli.backup.pack.Sha256;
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
 * @param unreadable a line about the file, by id
 */
record Manifests(List<Found> readable, Map<String, String> unreadable) {

    private static final Pattern FILE = Pattern.compile("generations/([0-9]{8}-[0-9]{6}-[0-9a-f]{8})\\.json");
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("uuuuMMdd-HHmmss", Locale.ROOT)
            .withZone(ZoneOffset.UTC);
    private static final int CHECKSUM_DIGITS = 8;
    private static final int MAX_FILE_BYTES = 16 << 20;

    record Found(String id, Manifest manifest) {

        Generation generation() {
            return manifest.describe(id);
        }
    }

    static Manifests read(Destination destination) {
        List<Found> readable = new ArrayList<>();
        Map<String, String> unreadable = new TreeMap<>();
        for (String id : ids(destination)) {
            try {
                destination.read(fileOf(id), 0, MAX_FILE_BYTES).ifPresent(bytes -> readable.add(new Found(id, parse(id, bytes))));
            } catch (DamageException e) {
                unreadable.put(id, fileOf(id) + " " + e.getMessage());
            }
        }
        readable.sort(Comparator.comparing(found -> found.manifest().end()));
        return new Manifests(readable, unreadable);
    }

    static List<String> ids(Destination destination) {
        return destination.list("generations").stream()
                .map(file -> FILE.matcher(file.name())).filter(Matcher::matches).map(name -> name.group(1)).toList();
    }

    /** Before a lock is left in a folder that was named by mistake. */
    static void requireAny(Destination destination) {
        if (ids(destination).isEmpty()) {
            throw new BackupException(Reason.FAILED, destination + " holds no finished backup");
        }
    }

    static Found write(Destination destination, Manifest manifest) {
        byte[] bytes;
        try {
            bytes = (TransferJson.MAPPER.writerWithDefaultPrettyPrinter().writeValueAsString(manifest) + "\n")
                    .getBytes(StandardCharsets.UTF_8);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("a manifest has only strings and numbers", e);
        }
        String id = timeOf(manifest.end()) + "-" + checksum(bytes);
        destination.write(fileOf(id), bytes);
        return new Found(id, manifest);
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
            throw new DamageException("does not have the checksum that its name ends with");
        }
        try {
            JsonNode json = TransferJson.MAPPER.readTree(bytes);
            if (json.path("version").asInt() != Manifest.VERSION) {
                throw new DamageException("has format version " + json.path("version").asInt() + ", and needs a later Lazuli");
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
