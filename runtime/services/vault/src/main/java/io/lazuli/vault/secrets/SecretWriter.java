package io.lazuli.vault.secrets;

import io.lazuli.api.ApiException;
import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.pacing.Backoff;
import io.lazuli.service.keys.Keyring;
import io.lazuli.service.keys.KeyringException;
import io.lazuli.storage.store.CommitLoop;
import io.lazuli.storage.store.CommitLoop.Mutation;
import io.lazuli.storage.store.RowOp;
import io.lazuli.vault.secrets.SecretIndex.Version;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Changes secrets. Each change claims the project's partition, which fences other writers, and is one batch. It blocks. */
record SecretWriter(SecretRows rows) {

    private static final Logger LOG = LoggerFactory.getLogger(SecretWriter.class);
    private static final int MAX_ATTEMPTS = 10;
    private static final CommitLoop COMMITS = new CommitLoop(MAX_ATTEMPTS, Backoff.linear(100, 1_000),
            fenced -> ApiException.busy("the secrets of the project are changed too often at once"));

    /** @param changed false if the newest version had the value already */
    record Written(Version version, boolean changed) {}

    /** @param pinned the numbers of the versions that deployments have */
    Written set(String project, String name, String value, Set<Integer> pinned, long nowMillis) {
        return change(project, (index, ops) -> {
            SecretIndex.Entry before = index.entry(name);
            Optional<Version> same =
                    before.newest().filter(newest -> readable(project, name, newest.number()).equals(Optional.of(value)));
            if (same.isPresent()) {
                return new Written(same.get(), false);
            }
            Version version = put(ops, project, name, before.lastNumber() + 1, nowMillis, value);
            put(ops, name, index, index.added(name, version, pinned));
            return new Written(version, true);
        });
    }

    /** Returns the names of those that did not exist. */
    List<String> create(String project, SortedMap<String, String> values, long nowMillis) {
        return change(project, (index, ops) -> {
            List<String> absent = values.keySet().stream().filter(name -> !index.entry(name).exists()).toList();
            SecretIndex next = index;
            for (String name : absent) {
                Version version = put(ops, project, name, index.entry(name).lastNumber() + 1, nowMillis, values.get(name));
                next = next.added(name, version, Set.of());
            }
            ops.add(new RowOp.Put(SecretRows.indexKey(), next.toBytes()));
            return absent;
        });
    }

    /** Returns whether there was such a secret. */
    boolean remove(String project, String name) {
        return Blocking.await(rows.index(project)).entry(name).exists() && change(project, (index, ops) -> {
            if (index.entry(name).exists()) {
                put(ops, name, index, index.removed(name));
            }
            return true;
        });
    }

    /**
     * Stores values under the numbers that they had, and makes the last of them the newest. The secret's other versions stay,
     * because deployments may run them.
     */
    void restore(String project, String name, int lastNumber, NavigableMap<Version, String> values, long nowMillis) {
        change(project, (index, ops) -> {
            List<Version> versions = new ArrayList<>();
            values.forEach((old, value) -> versions.add(put(ops, project, name, old.number(), old.atMillis(), value)));
            SecretIndex next = index.merged(name, lastNumber, versions);
            SecretIndex.Entry entry = next.entry(name);
            if (!values.isEmpty() && needsNewVersion(project, name, entry.newest().orElseThrow().number(), values)) {
                Version newest = put(ops, project, name, entry.lastNumber() + 1, nowMillis, values.lastEntry().getValue());
                next = next.added(name, newest, entry.versions().stream().map(Version::number).collect(Collectors.toSet()));
            }
            put(ops, name, index, next);
            return null;
        });
    }

    /** A backup of another cloud has other values under the same numbers. Only a new version rolls the roles that have those. */
    private boolean needsNewVersion(String project, String name, int newest, NavigableMap<Version, String> values) {
        return (newest != values.lastKey().number()
                        && !readable(project, name, newest).equals(Optional.of(values.lastEntry().getValue())))
                || values.entrySet().stream().anyMatch(restored -> readable(project, name, restored.getKey().number())
                        .filter(present -> !present.equals(restored.getValue())).isPresent());
    }

    /** Seals the versions that were stored before the cloud had a master key. */
    void seal(String project, String name) {
        change(project, (index, ops) -> {
            List<Version> sealed = new ArrayList<>();
            index.entry(name).versions().stream().filter(old -> !old.sealed()).forEach(old ->
                    readable(project, name, old.number())
                            .ifPresent(value -> sealed.add(put(ops, project, name, old.number(), old.atMillis(), value))));
            if (!sealed.isEmpty()) {
                put(ops, name, index, index.merged(name, 0, sealed));
            }
            return null;
        });
    }

    void forget(String project) {
        if (!Blocking.await(rows.index(project)).entries().isEmpty()) {
            change(project, (index, ops) -> ops.add(new RowOp.DeleteRange(new byte[0], null)));
        }
    }

    /** Empty if the version is not stored, or if its master key was lost. */
    Optional<String> readable(String project, String name, int version) {
        try {
            return Blocking.await(rows.value(project, name, version));
        } catch (KeyringException e) {
            if (e.reason() != KeyringException.Reason.LOST) {
                throw e;
            }
            LOG.warn("version {} of secret '{}' of project '{}' cannot be read: {}", version, name, project, e.getMessage());
            return Optional.empty();
        }
    }

    private Version put(List<RowOp> ops, String project, String name, int number, long atMillis, String value) {
        String stored = Blocking.await(rows.keyring().seal(SecretRows.context(project, name, number), value));
        ops.add(new RowOp.Put(SecretRows.valueKey(name, number), stored.getBytes(StandardCharsets.UTF_8)));
        return new Version(number, atMillis, Keyring.isSealed(stored));
    }

    /** Writes the index, and deletes the values that it no longer lists. */
    private static void put(List<RowOp> ops, String name, SecretIndex before, SecretIndex after) {
        List<Integer> kept = after.entry(name).versions().stream().map(Version::number).toList();
        before.entry(name).versions().stream().filter(old -> !kept.contains(old.number()))
                .forEach(old -> ops.add(new RowOp.Delete(SecretRows.valueKey(name, old.number()))));
        ops.add(new RowOp.Put(SecretRows.indexKey(), after.toBytes()));
    }

    /** @param edit adds what is to be written; it is called again after a conflict with another writer */
    private <T> T change(String project, BiFunction<SecretIndex, List<RowOp>, T> edit) {
        if (!rows.store().formatLevel().hasReached(FormatLevel.TEAMS)) {
            throw ApiException.nodesTooOld("secrets", FormatLevel.TEAMS);
        }
        return COMMITS.updateBlocking(rows.store(), SecretRows.partition(project), claim -> {
            List<RowOp> ops = new ArrayList<>();
            T result = edit.apply(Blocking.await(rows.index(project)), ops);
            return new Mutation<>(ops, result);
        });
    }
}
