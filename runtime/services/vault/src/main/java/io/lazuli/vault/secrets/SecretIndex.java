package io.lazuli.vault.secrets;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lazuli.api.ApiException;
import io.lazuli.api.ApiJson;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** The secrets of one project and their versions, without values. Immutable. */
record SecretIndex(NavigableMap<String, Entry> entries) {

    static final SecretIndex EMPTY = new SecretIndex(new TreeMap<>());
    static final int MAX_SECRETS = 200;
    /** The newest ones. Older versions stay only while a deployment has them. */
    static final int KEPT_VERSIONS = 10;
    static final int MAX_VERSIONS = 100;
    static final int MAX_REMOVED = 1_000;

    /** @param sealed false if its value is stored in clear */
    record Version(int number, long atMillis, boolean sealed) {}

    /**
     * The entry outlives a removal, so that a number never stands for two values.
     *
     * @param versions oldest first; none after a removal, and after a restore without secrets
     * @param removal 0 while the secret exists; else it orders the removals
     */
    record Entry(int lastNumber, List<Version> versions, long removal) {

        static final Entry NONE = new Entry(0, List.of(), 1);

        boolean exists() {
            return removal == 0;
        }

        Optional<Version> newest() {
            return versions.isEmpty() ? Optional.empty() : Optional.of(versions.getLast());
        }
    }

    SecretIndex {
        entries = Collections.unmodifiableNavigableMap(new TreeMap<>(entries));
    }

    Entry entry(String name) {
        return entries.getOrDefault(name, Entry.NONE);
    }

    /** Of the secrets that exist, in order. */
    List<String> names() {
        return entries.keySet().stream().filter(name -> entry(name).exists()).toList();
    }

    /**
     * With one more version, and without those that are not kept.
     *
     * @param pinned the numbers of the versions that deployments have
     */
    SecretIndex added(String name, Version version, Set<Integer> pinned) {
        List<Version> earlier = entry(name).versions();
        int firstKept = Math.max(0, earlier.size() - (KEPT_VERSIONS - 1));
        List<Version> kept = new ArrayList<>(earlier.subList(0, firstKept));
        kept.removeIf(old -> !pinned.contains(old.number()));
        kept.addAll(earlier.subList(firstKept, earlier.size()));
        if (kept.size() >= MAX_VERSIONS) {
            throw new ApiException(409, "TooManyVersions", "deployments still have " + MAX_VERSIONS + " versions of '" + name
                    + "'; update or remove those that 'lazuli secret list' shows with old ones");
        }
        kept.add(version);
        return with(name, new Entry(version.number(), List.copyOf(kept), 0));
    }

    /** With these versions in the place of those that have their numbers. The others stay. */
    SecretIndex merged(String name, int lastNumber, List<Version> versions) {
        Map<Integer, Version> all = new TreeMap<>();
        entry(name).versions().forEach(version -> all.put(version.number(), version));
        versions.forEach(version -> all.put(version.number(), version));
        return with(name, new Entry(Math.max(lastNumber, entry(name).lastNumber()), List.copyOf(all.values()), 0));
    }

    SecretIndex removed(String name) {
        List<String> gone = entries.keySet().stream().filter(other -> !entry(other).exists())
                .sorted(Comparator.comparingLong(other -> entry(other).removal())).toList();
        NavigableMap<String, Entry> next = new TreeMap<>(entries);
        next.put(name, new Entry(entry(name).lastNumber(), List.of(), gone.isEmpty() ? 1 : entry(gone.getLast()).removal() + 1));
        if (gone.size() >= MAX_REMOVED) {
            next.remove(gone.getFirst());
        }
        return new SecretIndex(next);
    }

    private SecretIndex with(String name, Entry entry) {
        if (!entry(name).exists() && names().size() >= MAX_SECRETS) {
            throw new ApiException(409, "TooManySecrets", "a project can have at most " + MAX_SECRETS + " secrets");
        }
        NavigableMap<String, Entry> next = new TreeMap<>(entries);
        next.put(name, entry);
        return new SecretIndex(next);
    }

    /** The stored form. A version is an array, which keeps the largest index below the limit of a row. */
    byte[] toBytes() {
        ObjectNode json = ApiJson.object();
        ObjectNode secrets = json.putObject("secrets");
        entries.forEach((name, entry) -> {
            ArrayNode versions =
                    secrets.putObject(name).put("last", entry.lastNumber()).put("removal", entry.removal()).putArray("versions");
            entry.versions().forEach(one -> versions.addArray().add(one.number()).add(one.atMillis()).add(one.sealed()));
        });
        return ApiJson.write(json);
    }

    static SecretIndex of(byte[] stored) {
        NavigableMap<String, Entry> entries = new TreeMap<>();
        for (Map.Entry<String, JsonNode> secret : ApiJson.read(stored, JsonNode.class).required("secrets").properties()) {
            JsonNode json = secret.getValue();
            List<Version> versions = json.required("versions").valueStream().map(one ->
                    new Version(one.required(0).asInt(), one.required(1).asLong(), one.required(2).asBoolean())).toList();
            entries.put(secret.getKey(), new Entry(json.required("last").asInt(), versions, json.required("removal").asLong()));
        }
        return new SecretIndex(entries);
    }
}
