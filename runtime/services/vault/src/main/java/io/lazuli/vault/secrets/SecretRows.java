package io.lazuli.vault.secrets;

import io.lazuli.api.backup.ItemKind;
import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.service.RowKind;
import io.lazuli.service.keys.Keyring;
import io.lazuli.service.keys.SecretValues;
import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.model.PartitionKind;
import io.lazuli.storage.store.ReadPoint;
import io.lazuli.storage.store.RowStore;
import io.lazuli.storage.store.StoreLimits;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/** Reads secrets. A project has one partition, with one row for its {@link SecretIndex} and one for each value. */
record SecretRows(RowStore store, Keyring keyring, Executor executor) implements SecretValues {

    /** They go with their project. */
    static final RowKind KIND = RowKind.backedUp(PartitionKind.MAP, "secrets of ", RowKind.Lifetime.CLOUD, ItemKind.SECRET);
    private static final int GROUP = 0;

    static PartitionId partition(String project) {
        return KIND.partition(GROUP, project);
    }

    static byte[] indexKey() {
        return new byte[] {'i'};
    }

    static byte[] valueKey(String name, int version) {
        return ("v" + name + "/" + version).getBytes(StandardCharsets.UTF_8);
    }

    /** A sealed value opens only in its own place. */
    static String context(String project, String name, int version) {
        return "secret/" + project + "/" + name + "/" + version;
    }

    CompletionStage<SecretIndex> index(String project) {
        return store.get(partition(project), indexKey(), ReadPoint.latest())
                .thenApplyAsync(row -> row.map(SecretIndex::of).orElse(SecretIndex.EMPTY), executor);
    }

    @Override
    public CompletionStage<Optional<Integer>> newest(String project, String name) {
        return index(project).thenCompose(index -> index.entry(name).newest().map(SecretIndex.Version::number)
                .map(number -> has(project, name, number).thenApply(has -> Optional.of(number).filter(any -> has)))
                .orElseGet(() -> CompletableFuture.completedStage(Optional.empty())));
    }

    @Override
    public CompletionStage<Optional<String>> value(String project, String name, int version) {
        return store.get(partition(project), valueKey(name, version), ReadPoint.latest()).thenComposeAsync(row -> row.isEmpty()
                ? CompletableFuture.completedStage(Optional.empty())
                : keyring.open(context(project, name, version), new String(row.get(), StandardCharsets.UTF_8))
                        .thenApply(Optional::of), executor);
    }

    /** Those that have rows here, in order. Blocks. */
    List<String> projects() {
        List<String> projects = new ArrayList<>();
        boolean more = store.formatLevel().hasReached(FormatLevel.TEAMS);
        while (more) {
            String after = KIND.prefix() + (projects.isEmpty() ? "" : projects.getLast());
            List<String> page = Blocking.await(store.partitions(GROUP, KIND.partitions(), after, StoreLimits.MAX_PAGE_PARTITIONS))
                    .stream().takeWhile(KIND::covers).map(found -> found.name().substring(KIND.prefix().length())).toList();
            projects.addAll(page);
            more = page.size() == StoreLimits.MAX_PAGE_PARTITIONS;
        }
        return projects;
    }
}
