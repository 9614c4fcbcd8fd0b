package io.lazuli.sync.remote;

import io.lazuli.sync.RemoteException;
import java.util.concurrent.Semaphore;

/** A reservation of memory for content in transit. All folders of a process share one budget, and wait in FIFO order. */
record TransferBudget(int bytes) {

    /** An answer takes twice its size for a moment. */
    private static final int MAX_BYTES = 64 << 20;
    private static final Semaphore FREE = new Semaphore(MAX_BYTES, true);

    /** Blocks until the bytes are free. A holder must release its reservation before it waits for another. */
    static TransferBudget take(int bytes) throws RemoteException {
        try {
            FREE.acquire(bytes);
            return new TransferBudget(bytes);
        } catch (InterruptedException e) {
            throw Refusals.interrupted();
        }
    }

    void release() {
        FREE.release(bytes);
    }
}
