package io.lazuli.storage.chunk.disks;

import io.lazuli.kernel.Clock;
import io.lazuli.kernel.Failures;
import io.lazuli.kernel.NodeWarnings;
import io.lazuli.storage.chunk.DiskStatus;
import io.lazuli.storage.chunk.local.DiskChunks;
import io.lazuli.storage.chunk.local.LocalChunks;
import io.lazuli.storage.model.StorageErrorCode;
import io.lazuli.storage.model.StorageException;
import java.io.IOException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;

/** Real chunks on a disk whose size and troubles the test decides. */
final class TroubledDisk {

    volatile long capacityBytes = 1L << 40;
    volatile boolean full;
    volatile boolean failing;
    volatile String problem = "";
    /** Each poll of the disk ends by running one of these. */
    final Queue<Runnable> afterPolls = new ConcurrentLinkedQueue<>();
    /** The chunks of the latest opening, without troubles. */
    volatile LocalChunks real;
    final AtomicInteger heldCalls = new AtomicInteger();
    private volatile Set<String> heldMethods = Set.of();
    private volatile CompletableFuture<Void> awake = CompletableFuture.completedFuture(null);

    /** Calls of these methods, and of {@code open}, are carried out only after {@link #wake}. */
    void hold(String... methods) {
        awake = new CompletableFuture<>();
        heldMethods = Set.of(methods);
    }

    void wake() {
        heldMethods = Set.of();
        awake.complete(null);
    }

    LocalChunks open(Path directory, NodeWarnings warnings) throws IOException {
        if (heldMethods.contains("open")) {
            heldCalls.incrementAndGet();
            awake.join();
            throw new IOException("it has hung");
        }
        LocalChunks chunks = DiskChunks.open(directory, DiskNode.CHUNKS.local(), Clock.system(), warnings);
        real = chunks;
        return (LocalChunks) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {LocalChunks.class},
                (proxy, method, arguments) -> call(chunks, method, arguments));
    }

    private Object call(LocalChunks chunks, Method method, Object... arguments) {
        if (method.getName().equals("disks")) {
            Optional.ofNullable(afterPolls.poll()).ifPresent(Runnable::run);
            DiskStatus disk = chunks.disks().getFirst();
            return List.of(new DiskStatus(disk.path(), failing ? DiskStatus.State.OFFLINE : disk.state(),
                    failing ? "Input/output error" : problem, disk.path(), capacityBytes - disk.usedBytes(), 0,
                    disk.usedBytes(), 0));
        }
        if (full && method.getName().equals("append")) {
            heldCalls.incrementAndGet();
            return CompletableFuture.failedFuture(new StorageException(StorageErrorCode.INSUFFICIENT_STORAGE));
        }
        if (heldMethods.contains(method.getName())) {
            heldCalls.incrementAndGet();
            return awake.thenCompose(woken -> (CompletionStage<?>) invoke(chunks, method, arguments));
        }
        return invoke(chunks, method, arguments);
    }

    private static Object invoke(LocalChunks chunks, Method method, Object... arguments) {
        try {
            return method.invoke(chunks, arguments);
        } catch (ReflectiveOperationException e) {
            throw Failures.unchecked(e.getCause());
        }
    }
}
