package io.lazuli.host.code;

import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinWorkerThread;
import java.util.concurrent.RejectedExecutionException;

/** One call into the code of an entity's key, from when it takes a thread until it returns. */
final class KeyCall {

    /** A pool gets no further threads in the place of lost ones when it has so many. Lost threads may still compute. */
    private static final int MAX_POOL_THREADS = 64;

    private final String key;
    private final Thread thread = Thread.currentThread();
    private volatile boolean heartbeat;
    private volatile boolean returned;
    private volatile boolean interrupted;
    /** Null unless the pool has a thread more for this call. Guarded by this object. */
    private ForkJoinPool enlargedPool;

    /** To be made by the thread of the call. */
    KeyCall(String key) {
        this.key = key;
    }

    String key() {
        return key;
    }

    Thread thread() {
        return thread;
    }

    void heartbeat() {
        heartbeat = true;
    }

    /** Whether there was a heartbeat since this was last asked. */
    boolean takeHeartbeat() {
        boolean given = heartbeat;
        if (given) {
            heartbeat = false;
        }
        return given;
    }

    boolean isInterrupted() {
        return interrupted;
    }

    /**
     * Never reaches the thread's next task. This and {@link #finish} each write their flag before they read the other's, so a
     * call that is not interrupted takes no lock.
     */
    synchronized void interrupt() {
        interrupted = true;
        if (!returned) {
            thread.interrupt();
        }
    }

    /** Interrupts the call, and gives its pool another thread until it returns, which may be never. */
    synchronized void abandon() {
        interrupt();
        if (!returned && enlargedPool == null && thread instanceof ForkJoinWorkerThread worker
                && worker.getPool().getParallelism() < MAX_POOL_THREADS) {
            enlargedPool = worker.getPool();
            resize(enlargedPool, 1);
            try {
                // A pool starts a thread only when it gets a task.
                enlargedPool.execute(() -> {});
            } catch (RejectedExecutionException e) {
                System.getLogger(KeyCall.class.getName()).log(System.Logger.Level.DEBUG, "an ended pool needs no thread", e);
            }
        }
    }

    /** To be called by the thread of the call, last. */
    void finish() {
        returned = true;
        if (interrupted) {
            synchronized (this) {
                Thread.interrupted();
                if (enlargedPool != null) {
                    resize(enlargedPool, -1);
                }
            }
        }
    }

    private static synchronized void resize(ForkJoinPool pool, int threads) {
        pool.setParallelism(pool.getParallelism() + threads);
    }
}
