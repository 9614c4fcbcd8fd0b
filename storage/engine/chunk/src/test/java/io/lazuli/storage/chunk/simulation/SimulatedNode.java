package io.lazuli.storage.chunk.simulation;

import com.typesafe.config.ConfigFactory;
import io.lazuli.storage.chunk.ChunkId;
import io.lazuli.storage.chunk.PeerUnreachableException;
import io.lazuli.storage.chunk.SlotPeer;
import io.lazuli.storage.chunk.Slots;
import io.lazuli.storage.chunk.local.LocalChunks;
import io.lazuli.storage.chunk.moves.LocalSlots;
import io.lazuli.storage.chunk.moves.SlotReconciler;
import io.lazuli.storage.chunk.node.ChunkSettings;
import io.lazuli.storage.chunk.placement.SlotMember;
import io.lazuli.storage.chunk.placement.SlotTable;
import io.lazuli.storage.chunk.replication.ReplicationSettings;
import io.lazuli.storage.model.StorageErrorCode;
import io.lazuli.storage.model.StorageException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * A storage node from a start to a crash, with the real {@link LocalSlots} and {@link SlotReconciler}. Each call to its disk or
 * another node can pause or fail, both before and after it takes effect.
 */
final class SimulatedNode {

    static final int MAX_PAUSE_MILLIS = 70_000;

    /** The rates are never reached, because the reconciler would wait for them in real time. */
    static final ReplicationSettings SETTINGS = ChunkSettings.of(
            ConfigFactory.parseString("lazuli.chunk.replication { settle = 2s, compare-interval = 30s }")
                    .withFallback(ConfigFactory.parseResources("reference.conf")).resolve()).replication();

    /** A call that takes so long that its caller gives up. It still completes later. */
    private static final class Overdue<T> extends CompletableFuture<T> {
        @Override
        public <U> CompletableFuture<U> newIncompleteFuture() {
            return new Overdue<>();
        }

        @Override
        public T get(long timeout, TimeUnit unit) throws InterruptedException, ExecutionException, TimeoutException {
            return super.get(0, unit);
        }
    }

    final SimulatedDisk disk;
    final LocalSlots slots;
    private final SimulatedWorld world;
    private final CopyLedger ledger;
    private final Set<ChunkId> knownGarbage = new HashSet<>();
    /** The ledger's position when this pass first asked for a chunk's confirmation. */
    private final Map<ChunkId, Integer> askedAt = new HashMap<>();
    /** Null until the first one is read. */
    private SlotTable table;
    private boolean up = true;

    SimulatedNode(SimulatedWorld world, CopyLedger ledger, SimulatedDisk disk) {
        this.world = world;
        this.ledger = ledger;
        this.disk = disk;
        slots = new LocalSlots(disk.node, proxy(LocalChunks.class, this::callDisk), SimulatedDisk.BUFFERS, SETTINGS, world.clock);
    }

    /** @param nodes a view of all nodes that follows their changes */
    void start(Supplier<SlotTable> newestTable, Collection<SimulatedNode> nodes) {
        world.repeat(2_000, this::isUp, () -> {
            SlotTable read = newestTable.get();
            world.mayPause(0.05, 40_000);
            table = read;
            slots.learn(read);
        });
        Supplier<List<SlotPeer>> reachable = () -> nodes.stream()
                .filter(other -> other == this || other.up != world.strikes(0.02))
                .map(other -> other == this ? slots : proxy(SlotPeer.class, (method, args) -> callPeer(other, method, args)))
                .toList();
        SlotReconciler reconciler = new SlotReconciler(slots, reachable, SETTINGS, 60_000, world.clock, world.random);
        world.repeat(6_000, this::isUp, () -> {
            askedAt.clear();
            try {
                reconciler.runIfDue();
            } catch (RuntimeException e) {
                if (!(e instanceof StorageException || e.getCause() instanceof TimeoutException)) {
                    throw e;
                }
            }
        });
    }

    boolean isUp() {
        return up;
    }

    Optional<SlotTable> table() {
        return Optional.ofNullable(table);
    }

    void crash() {
        up = false;
    }

    CompletionStage<Void> appendTo(SimulatedNode other, ChunkId id) {
        return overNetwork(other, () -> other.slots.refuses(id)
                ? CompletableFuture.failedStage(new StorageException(StorageErrorCode.SERVER_BUSY))
                : other.onDisk(() -> other.disk.append(id, SimulatedDisk.contentOf(id))));
    }

    void sweep() {
        for (ChunkId id : ledger.garbage()) {
            knownGarbage.add(id);
            disk.forget(id);
            ledger.destroyed(id, disk.node);
        }
    }

    private Object callPeer(SimulatedNode other, Method method, Object[] args) {
        if (method.getReturnType() != CompletionStage.class) {
            return invoke(other.slots, method, args);
        }
        boolean confirms = method.getName().equals("confirm");
        if (confirms) {
            ((List<?>) args[2]).forEach(id -> askedAt.putIfAbsent((ChunkId) id, ledger.position()));
        }
        Object answer = overNetwork(other, () -> (CompletionStage<?>) invoke(other.slots, method, args));
        // The races that matter lie between a confirmation and its drop.
        world.mayPause(confirms ? 0.15 : 0, 10_000);
        return answer;
    }

    private Object callDisk(Method method, Object[] args) {
        return switch (method.getName()) {
            case "knownGarbage" -> knownGarbage.contains((ChunkId) args[0]);
            case "append" -> onDisk(() -> disk.append((ChunkId) args[0], (ByteBuffer) args[2]));
            case "forget" -> forget((ChunkId) args[0]);
            default -> method.getReturnType() == CompletionStage.class
                    ? onDisk(() -> (CompletionStage<?>) invoke(disk.chunks, method, args))
                    : invoke(disk.chunks, method, args);
        };
    }

    private CompletionStage<Void> forget(ChunkId id) {
        SlotMember own = table.members().get(disk.node);
        boolean fewerCopies = own != null && own.state() == SlotMember.State.DISPENSABLE;
        int required = fewerCopies ? Math.max(1, table.holdersOf(Slots.of(id)).size()) : SlotTable.COPIES;
        long version = table.version();
        int since = askedAt.getOrDefault(id, ledger.position());
        Supplier<CompletionStage<Void>> drop =
                () -> disk.forget(id).thenRun(() -> ledger.dropped(id, disk.node, version, required, since));
        if (!world.strikes(0.1)) {
            return onDisk(drop);
        }
        CompletableFuture<Void> late = new Overdue<>();
        world.spawn(() -> {
            world.mayPause(1, MAX_PAUSE_MILLIS);
            onDisk(drop).handle((done, failure) -> failure == null ? late.complete(null) : late.completeExceptionally(failure));
        });
        return late;
    }

    private <T> CompletionStage<T> onDisk(Supplier<CompletionStage<T>> call) {
        return unreliably(call, () -> !up || world.strikes(0.002), () -> new StorageException(StorageErrorCode.INTERNAL_ERROR));
    }

    private <T> CompletionStage<T> overNetwork(SimulatedNode other, Supplier<CompletionStage<T>> call) {
        return unreliably(call, () -> !up || !other.up || world.strikes(0.01),
                () -> new PeerUnreachableException(other.disk.node, "no answer"));
    }

    private <T> CompletionStage<T> unreliably(
            Supplier<CompletionStage<T>> call, BooleanSupplier fails, Supplier<RuntimeException> failure) {
        mayPause();
        if (fails.getAsBoolean()) {
            return CompletableFuture.failedStage(failure.get());
        }
        CompletionStage<T> answer = call.get();
        mayPause();
        return fails.getAsBoolean() ? CompletableFuture.failedStage(failure.get()) : answer;
    }

    private void mayPause() {
        world.mayPause(0.01, 2_000);
        world.mayPause(0.0002, MAX_PAUSE_MILLIS);
    }

    private static <T> T proxy(Class<T> type, BiFunction<Method, Object[], Object> handler) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, (proxy, method, args) -> handler.apply(method, args)));
    }

    private Object invoke(Object target, Method method, Object[] args) {
        try {
            return method.invoke(target, args);
        } catch (ReflectiveOperationException e) {
            world.fail(e);
            throw new IllegalStateException(e);
        }
    }
}
