package io.lazuli.vault.keys;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.lazuli.kernel.files.MasterKey;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/**
 * The stored document: the cloud's data keys, each wrapped by a master key, and which node has which master key. The names of
 * its components are stored. Pure.
 *
 * @param version grows with each change
 * @param keys the first is generation 1. The last seals new values, and its master key is the one in use
 * @param holders by node: the ids of the key in use and of the newest key, as far as its file has them
 */
record Ring(long version, long sinceMillis, List<DataKey> keys, Map<String, List<String>> holders) {

    static final String DOCUMENT = "keys/ring";
    static final Ring NONE = new Ring(0, 0, List.of(), Map.of());
    /** With {@link #MAX_HOLDERS}, so that the ring fits into one document. */
    static final int MAX_GENERATIONS = 5_000;
    static final int MAX_HOLDERS = 1_000;

    private static final ObjectMapper JSON = new ObjectMapper().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);

    record DataKey(String masterId, String wrapped) {}

    static Ring parse(Optional<String> stored) {
        try {
            return stored.isEmpty() ? NONE : JSON.readValue(stored.get(), Ring.class);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("the stored ring of keys cannot be read", e);
        }
    }

    String text() {
        return JSON.valueToTree(this).toString();
    }

    int generation() {
        return keys.size();
    }

    /** Empty while values are stored in clear. */
    Optional<String> masterId() {
        return keys.isEmpty() ? Optional.empty() : Optional.of(keys.getLast().masterId());
    }

    List<String> lostIds() {
        return keys.stream().map(DataKey::masterId).distinct().filter(id -> !masterId().orElseThrow().equals(id)).toList();
    }

    /** The data keys that these master keys open, by generation. */
    Map<Integer, byte[]> unwrap(List<MasterKey> masters) {
        Map<String, MasterKey> byId = new HashMap<>();
        masters.forEach(master -> byId.put(master.id(), master));
        Map<Integer, byte[]> open = new HashMap<>();
        for (int i = 0; i < keys.size(); i++) {
            int generation = i + 1;
            DataKey key = keys.get(i);
            Optional.ofNullable(byId.get(key.masterId()))
                    .flatMap(master -> Gcm.decrypt(master.bytes(), context(generation), key.wrapped()))
                    .ifPresent(bytes -> open.put(generation, bytes));
        }
        return open;
    }

    /** Notes what a node's file has. It returns this ring if that is no news. */
    Ring heldBy(String node, List<MasterKey> file, Set<String> members) {
        List<String> all = file.stream().map(MasterKey::id).toList();
        List<String> ids = all.stream().filter(id -> id.equals(all.getLast()) || masterId().equals(Optional.of(id))).toList();
        // A cloud in which no node has a key stores nothing.
        if (ids.equals(holders.get(node)) || (ids.isEmpty() && version == 0)) {
            return this;
        }
        Map<String, List<String>> changed = new TreeMap<>(holders);
        if (changed.size() >= MAX_HOLDERS) {
            changed.keySet().retainAll(members);
        }
        changed.put(node, ids);
        return new Ring(version + 1, sinceMillis, keys, changed);
    }

    /** Those of the nodes that have not said that they have this key, sorted. */
    List<String> lacking(String id, Collection<String> nodes) {
        return nodes.stream().filter(node -> !holders.getOrDefault(node, List.of()).contains(id)).sorted().toList();
    }

    /**
     * Adds a generation, so that a former master key and an old copy of the store open no later value.
     *
     * @param open these data keys are wrapped anew. The others stay as they are, in case their master key is found again
     */
    Ring under(MasterKey master, Map<Integer, byte[]> open, long nowMillis, RandomGenerator random) {
        List<DataKey> changed = new ArrayList<>();
        for (int generation = 1; generation <= keys.size(); generation++) {
            changed.add(open.containsKey(generation)
                    ? wrap(master, generation, open.get(generation), random) : keys.get(generation - 1));
        }
        byte[] fresh = new byte[Gcm.KEY_BYTES];
        random.nextBytes(fresh);
        changed.add(wrap(master, changed.size() + 1, fresh, random));
        return new Ring(version + 1, nowMillis, changed, holders);
    }

    private static DataKey wrap(MasterKey master, int generation, byte[] key, RandomGenerator random) {
        return new DataKey(master.id(), Gcm.encrypt(master.bytes(), context(generation), key, random));
    }

    private static String context(int generation) {
        return "data-key/" + generation;
    }
}
