package io.lazuli.sync.remote;

import io.lazuli.sync.RemoteException;
import java.util.concurrent.Semaphore;

/** Memory for content on its way. All folders of a process share it, and wait for it in turn. */
record TransferBudget(int bytes) {

    /** An answer takes twice its size for a moment. */
    private static final int MAX_BYTES = 64 << 20;
    private static final Semaphore FREE = new Semaphore(MAX_BYTES, true);

    /** Whoever has room must not wait for more before giving it back. */
    static TransferBudget take(int bytes) throws RemoteException {
        try {
            FREE.acquire(bytes);
            return new TransferBudget(bytes);
        } catch (InterruptedException e) {
            throw Refusals.interrupted();
        }
    }

    void giveBack() {
        FREE.release(bytes);
    }
}
