package io.lazuli.volume.store;

import com.fasterxml.jackson.annotation.JsonAutoDetect;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.PropertyAccessor;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import io.lazuli.api.backup.ItemKind;
import io.lazuli.fabric.volume.Protection;
import io.lazuli.fabric.volume.Volume;
import io.lazuli.fabric.volume.VolumeCatalog;
import io.lazuli.fabric.volume.VolumeHome;
import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.Failures;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.pacing.Backoff;
import io.lazuli.service.RowKind;
import io.lazuli.service.backup.FrozenRows;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.role.VolumeMount;
import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.model.PartitionKind;
import io.lazuli.storage.store.Claim;
import io.lazuli.storage.store.CommitLoop;
import io.lazuli.storage.store.FencedException;
import io.lazuli.storage.store.ReadPoint;
import io.lazuli.storage.store.RowBatch;
import io.lazuli.storage.store.RowOp;
import io.lazuli.storage.store.RowPage;
import io.lazuli.storage.store.RowRange;
import io.lazuli.storage.store.RowStore;
import io.lazuli.storage.store.StoreLimits;
import io.lazuli.storage.store.recovery.RecoveredStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Each deployment has a partition with a row of JSON for each volume. A change claims it, which fences other writers. */
public final class StoredVolumes implements VolumeCatalog {

    /** Volumes outlive their deployment. The sweeper deletes their rows. */
    public static final RowKind ROWS = RowKind.backedUp(PartitionKind.MAP, "volumes ", RowKind.Lifetime.CLOUD, ItemKind.VOLUME);

    private static final Logger LOG = LoggerFactory.getLogger(StoredVolumes.class);
    private static final int GROUP = 0;
    private static final int MAX_ATTEMPTS = 20;
    private static final CommitLoop COMMITS = new CommitLoop(MAX_ATTEMPTS, Backoff.linear(20, 500), fenced -> fenced);

    /** It is loaded with the first volume, not with the node. */
    private static final class Json {
        static final ObjectMapper MAPPER = JsonMapper.builder().addModule(new Jdk8Module())
                .visibility(PropertyAccessor.IS_GETTER, JsonAutoDetect.Visibility.NONE)
                .addMixIn(Volume.class, LaterFields.class).addMixIn(VolumeMount.class, LaterFields.class).build();
    }

    /** Earlier releases refuse a record with these fields, so they are written only where they are used. */
    @SuppressWarnings("UnusedMethod") // Jackson reads the annotations.
    private interface LaterFields {

        @JsonInclude(JsonInclude.Include.NON_ABSENT)
        Optional<Volume.Sharing> sharing();

        @JsonInclude(JsonInclude.Include.NON_DEFAULT)
        boolean shared();

        @JsonInclude(JsonInclude.Include.NON_DEFAULT)
        boolean readOnly();

        @JsonInclude(value = JsonInclude.Include.CUSTOM, valueFilter = Unprotected.class)
        Protection protection();
    }

    /** Jackson leaves out what this filter equals. */
    private record Unprotected() {

        @Override
        public boolean equals(Object value) {
            return Protection.NONE.equals(value);
        }

        @Override
        public int hashCode() {
            return Protection.NONE.hashCode();
        }
    }

    /** The rows with a prefix, as this node's last commit under that claim has left them. */
    private record Claimed(Claim claim, String prefix, List<Volume> volumes) {}

    private final RowStore store;
    private final ChangeHints hints;
    /** Only of partitions with durable volumes. A writer takes its entry out, so no two threads commit under one claim. */
    private final Map<PartitionId, Claimed> claims = new ConcurrentHashMap<>();

    public StoredVolumes(RowStore store, ChangeHints hints) {
        this.store = store;
        this.hints = hints;
    }

    /** The records in a backup's checkpoint, which can only be read. */
    public static VolumeCatalog in(FrozenRows rows) {
        return new StoredVolumes(rows.store(), new ChangeHints());
    }

    @Override
    public List<Volume> all() {
        List<Volume> all = new ArrayList<>();
        String after = ROWS.prefix();
        boolean more = store.formatLevel().hasReached(FormatLevel.VOLUMES);
        while (more) {
            List<PartitionId> page = Blocking.await(store.partitions(GROUP, ROWS.partitions(), after,
                    StoreLimits.MAX_PAGE_PARTITIONS)).stream().filter(ROWS::covers).toList();
            for (PartitionId partition : page) {
                all.addAll(read(partition, "", ReadPoint.latest()));
                after = partition.name();
            }
            more = page.size() == StoreLimits.MAX_PAGE_PARTITIONS;
        }
        return all;
    }

    @Override
    public List<Volume> of(String deployment) {
        return read(ROWS.partition(GROUP, deployment), "", ReadPoint.latest());
    }

    @Override
    public List<Volume> of(InstanceKey instance) {
        return read(ROWS.partition(GROUP, instance.deployment()), prefixOf(instance), ReadPoint.latest());
    }

    @Override
    public List<Volume> update(String deployment, UnaryOperator<List<Volume>> change) {
        return replace(ROWS.partition(GROUP, deployment), "", change);
    }

    @Override
    public List<Volume> update(InstanceKey instance, UnaryOperator<List<Volume>> change) {
        return replace(ROWS.partition(GROUP, instance.deployment()), prefixOf(instance), change);
    }

    @Override
    public Runnable subscribe(Consumer<InstanceKey> listener) {
        return hints.subscribe(listener);
    }

    private List<Volume> replace(PartitionId partition, String prefix, UnaryOperator<List<Volume>> change) {
        Set<InstanceKey> changed = new HashSet<>();
        Optional<Claimed> held = Optional.ofNullable(claims.remove(partition)).filter(last -> last.prefix().equals(prefix));
        Optional<Claimed> result = held.flatMap(last -> commitUnder(last, partition, change, changed));
        if (result.isEmpty()) {
            // A claim is a write, so a change that changes nothing makes none.
            List<Volume> present = read(partition, prefix, ReadPoint.latest());
            if (change.apply(present).equals(present)) {
                return present;
            }
            result = Optional.of(COMMITS.updateBlocking(store, partition, claim -> {
                List<Volume> before = read(partition, prefix, claim.at());
                List<Volume> after = change.apply(before);
                return new CommitLoop.Mutation<>(difference(before, after, changed), new Claimed(claim, prefix, after));
            }));
        }
        List<Volume> after = result.get().volumes();
        if (after.stream().anyMatch(volume -> volume.protection().durable() && volume.home().isHeld())) {
            claims.put(partition, result.get());
        }
        changed.forEach(hints::publish);
        return after;
    }

    /**
     * Saves two reads and a claim. Any other writer has claimed the partition first, so the commit is fenced unless the known
     * rows are the present ones. Without a commit nothing proves that, and the result is empty.
     */
    private Optional<Claimed> commitUnder(
            Claimed last, PartitionId partition, UnaryOperator<List<Volume>> change, Set<InstanceKey> changed) {
        List<Volume> after;
        try {
            after = change.apply(last.volumes());
        } catch (RuntimeException e) {
            LOG.debug("A change of volumes has failed on rows that may be outdated", e);
            return Optional.empty();
        }
        List<RowOp> ops = difference(last.volumes(), after, changed);
        return ops.isEmpty() ? Optional.empty() : Blocking.await(store.commit(new RowBatch(partition, last.claim().epoch(), ops))
                .thenApply(at -> Optional.of(new Claimed(last.claim(), last.prefix(), after)))
                .exceptionallyCompose(failure -> Failures.cause(failure) instanceof FencedException
                        ? CompletableFuture.completedStage(Optional.empty()) : CompletableFuture.failedStage(failure)));
    }

    /** @param changed gets the units that need a hint */
    private static List<RowOp> difference(List<Volume> before, List<Volume> after, Set<InstanceKey> changed) {
        Map<String, Volume> left = new HashMap<>();
        before.forEach(volume -> left.put(volume.id(), volume));
        List<RowOp> ops = new ArrayList<>();
        for (Volume volume : after) {
            Volume old = left.remove(volume.id());
            if (!volume.equals(old)) {
                ops.add(rowOf(volume));
            }
            if (old != null && !old.instance().equals(volume.instance())) {
                ops.add(new RowOp.Delete(keyOf(old)));
            }
            // The target of a move follows the snapshots.
            if (old == null || (volume.home().move() != VolumeHome.Move.NONE && !volume.newestKept().equals(old.newestKept()))
                    || !volume.withHistory(old.history()).withUsage(old.usage()).equals(old)) {
                changed.add(volume.unit());
                changed.add(old == null ? volume.unit() : old.unit());
            }
        }
        left.values().forEach(volume -> ops.add(new RowOp.Delete(keyOf(volume))));
        return ops;
    }

    private List<Volume> read(PartitionId partition, String prefix, ReadPoint at) {
        List<Volume> found = new ArrayList<>();
        byte[] end = (prefix + "~").getBytes(StandardCharsets.UTF_8);
        byte[] next = prefix.getBytes(StandardCharsets.UTF_8);
        while (next != null && store.formatLevel().hasReached(FormatLevel.VOLUMES)) {
            RowPage page = Blocking.await(store.scan(partition, RowRange.ascending(next, end, StoreLimits.MAX_PAGE_ROWS), at));
            page.rows().forEach(row -> found.add(parse(row.value())));
            next = page.next();
        }
        return List.copyOf(found);
    }

    public static List<PartitionId> partitionsIn(RecoveredStore recovered) {
        List<PartitionId> all = new ArrayList<>();
        recovered.names(GROUP, ROWS.partitions(), name -> all.add(new PartitionId(GROUP, ROWS.partitions(), name)));
        return all.stream().filter(ROWS::covers).toList();
    }

    public static Volume parse(byte[] value) {
        try {
            return Json.MAPPER.readValue(value, Volume.class);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public static RowOp.Put rowOf(Volume volume) {
        try {
            return new RowOp.Put(keyOf(volume), Json.MAPPER.writeValueAsBytes(volume));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static byte[] keyOf(Volume volume) {
        return (prefixOf(volume.instance()) + volume.id()).getBytes(StandardCharsets.UTF_8);
    }

    private static String prefixOf(InstanceKey instance) {
        return instance.role() + "/" + instance.index() + "/";
    }
}
