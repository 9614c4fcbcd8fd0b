package io.lazuli.vault.keys;

import io.lazuli.kernel.files.MasterKey;
import io.lazuli.kernel.files.MasterKeyFile;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What one node knows of the keys. Pure.
 *
 * @param dataKeys by generation. They stay when the file is lost, so the node serves until it ends
 */
record KeyState(Ring ring, KeyState.OwnFile file, Map<Integer, byte[]> dataKeys) {

    /** @param problem why a file that is there gives no keys */
    record OwnFile(Path path, List<MasterKey> keys, Optional<String> problem) {

        boolean isAbsent() {
            return keys.isEmpty() && problem.isEmpty();
        }

        Optional<MasterKey> newest() {
            return keys.isEmpty() ? Optional.empty() : Optional.of(keys.getLast());
        }

        /** Why it does not give the key that is wanted. */
        String lack() {
            return problem.orElse(path + (keys.isEmpty() ? " is missing" : " has other keys"));
        }
    }

    /** Readings of the ring may overtake each other. */
    KeyState with(Ring read, OwnFile readFile) {
        Ring newest = read.version() > ring.version() ? read : ring;
        Map<Integer, byte[]> open = new HashMap<>(dataKeys);
        if (open.size() < newest.generation()) {
            open.putAll(newest.unwrap(readFile.keys()));
        }
        return new KeyState(newest, readFile, open);
    }

    /** Whether the cloud has a master key, and this node cannot use it. */
    boolean isLocked() {
        return ring.generation() > 0 && !dataKeys.containsKey(ring.generation());
    }

    /** Only if the cloud has a master key. */
    String lack(String node) {
        return node + " lacks the cloud's master key " + ring.masterId().orElseThrow() + ": " + file.lack();
    }

    /** The members that have told of another key than this node's newest, or of none. */
    List<String> disagreeing(Set<String> members) {
        return file.newest().map(key -> ring.lacking(key.id(), members)).orElse(List.of()).stream()
                .filter(ring.holders()::containsKey).toList();
    }

    Optional<String> warning(String node, Set<String> members) {
        if (ring.generation() > 0) {
            boolean held = file.keys().stream().anyMatch(key -> key.id().equals(ring.masterId().orElseThrow()));
            return held && !isLocked() ? Optional.empty() : Optional.of(lack(node)
                    + (isLocked() ? ", so it can use no secrets and keys" : ", so it will not serve after its next start")
                    + "; copy the file from another node");
        }
        if (file.problem().isPresent()) {
            return Optional.of(node + " has no master key: " + file.lack() + "; copy the file from another node, or remove it");
        }
        if (file.isAbsent()) {
            return Optional.of(node + MasterKeyFile.WARNING_OF_NONE
                    + "; make one with 'lazuli key create', as the manual's page 'The master key' tells");
        }
        List<String> others = disagreeing(members);
        return others.isEmpty() ? Optional.empty() : Optional.of("the master key of " + node + " is not on "
                + String.join(", ", others) + ", so secrets and keys are stored in clear; give all nodes the same file");
    }
}
