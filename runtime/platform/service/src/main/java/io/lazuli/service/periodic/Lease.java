package io.lazuli.service.periodic;

import java.util.Optional;

/** The stored right to do some {@link Periodic} work. All methods may block. */
public interface Lease {

    /** Empty if no work is due, or if another node holds the lease. */
    Optional<Turn> acquire();

    /** One node's time with the lease. */
    interface Turn {

        /** Does the work. It is interrupted if the lease is lost or the node ends. */
        void run();

        /** Is called beside {@link #run}. Returns false if the lease is lost. After an exception the work goes on. */
        boolean renew();

        /** Stores how the work has ended. It is not called for work that was interrupted, whose lease expires. */
        void release(Optional<Throwable> failure);
    }
}
