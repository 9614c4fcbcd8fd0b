package io.lazuli.storage.chunk.disks;

import io.lazuli.kernel.Turns;
import io.lazuli.storage.chunk.ChunkId;
import io.lazuli.storage.chunk.Slots;
import io.lazuli.storage.chunk.local.LocalChunks;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The disks that serve now, and the order among the calls that span them. Any thread may use it. */
final class DiskSet implements LocalChunks.FaultListener {

    private final List<OpenDisk> disks = new CopyOnWriteArrayList<>();
    private final Turns turns = new Turns(task -> Thread.ofVirtual().name("lazuli-disk-change").start(task));
    private final Map<Object, CompletableFuture<Void>> lookups = new ConcurrentHashMap<>();
    private final NavigableSet<Integer> suspectSlots = new ConcurrentSkipListSet<>();
    private volatile Optional<LocalChunks.FaultListener> listener = Optional.empty();

    void add(OpenDisk disk) {
        disk.onFault(this);
        disks.add(disk);
        IntStream.range(0, Slots.COUNT).forEach(this::suspectDuplicates);
    }

    void remove(OpenDisk disk) {
        disks.remove(disk);
    }

    List<OpenDisk> all() {
        return disks.stream().filter(disk -> !(disk instanceof GuardedDisk guarded && guarded.isOffline())).toList();
    }

    List<OpenDisk> changeable() {
        return disks.stream().filter(OpenDisk::isChangeable).toList();
    }

    boolean isWritable() {
        return disks.stream().anyMatch(disk -> disk.takesChunks() && disk.status().writable());
    }

    /** Runs the changes of one chunk one after the other. */
    <T> CompletableFuture<T> change(ChunkId id, Supplier<CompletionStage<T>> work) {
        return turns.run(id.toString(), work).toCompletableFuture();
    }

    /** Runs a lookup on all disks. They answer at different moments, so a move waits for it before it removes its source. */
    <T> CompletableFuture<T> lookUp(Function<List<OpenDisk>, CompletionStage<T>> lookup) {
        CompletableFuture<Void> ended = new CompletableFuture<>();
        Object key = new Object();
        lookups.put(key, ended);
        return CompletableFuture.completedFuture(all()).thenCompose(lookup).whenComplete((answer, failure) -> {
            lookups.remove(key);
            ended.complete(null);
        });
    }

    /** Completes when the lookups that are under way now have ended. */
    CompletableFuture<Void> afterPresentLookups() {
        return CompletableFuture.allOf(lookups.values().toArray(CompletableFuture<?>[]::new));
    }

    /** Returns the answers in the order of the items. It waits for all calls, also if one fails. */
    static <I, T> CompletableFuture<List<T>> onEach(List<I> items, Function<I, CompletableFuture<T>> call) {
        List<CompletableFuture<T>> answers =
                items.stream().map(item -> CompletableFuture.completedFuture(item).thenCompose(call)).toList();
        return CompletableFuture.allOf(answers.toArray(CompletableFuture[]::new))
                .thenApply(done -> answers.stream().map(CompletableFuture::join).toList());
    }

    /** Notes that a chunk of the slot may lie on two disks. */
    void suspectDuplicates(int slot) {
        suspectSlots.add(slot);
    }

    /** Returns the noted slots. Whoever searches one removes it first. */
    NavigableSet<Integer> suspectSlots() {
        return suspectSlots;
    }

    void onFault(LocalChunks.FaultListener next) {
        listener = Optional.of(next);
    }

    /** Group 0 is always reported, because the last sample may be older than the disk's first chunk. */
    void reportLoss(OpenDisk disk) {
        Stream.concat(Stream.of(0), disk.status().chunksByGroup().keySet().stream()).distinct().forEach(this::lost);
    }

    @Override
    public void damaged(ChunkId id) {
        listener.ifPresent(told -> told.damaged(id));
    }

    @Override
    public void lost(int group) {
        listener.ifPresent(told -> told.lost(group));
    }
}
