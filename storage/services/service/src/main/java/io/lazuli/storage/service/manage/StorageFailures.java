package io.lazuli.storage.service.manage;

import io.lazuli.api.ApiException;
import io.lazuli.kernel.Failures;
import io.lazuli.storage.model.StorageException;
import io.lazuli.storage.store.StoreUnavailableException;

/** What storage refuses, as the management API answers it. */
public final class StorageFailures {

    private StorageFailures() {}

    /** Failures of other kinds as they are, without what stages wrap around them. */
    public static Throwable forAdmin(Throwable failure) {
        Throwable cause = Failures.cause(failure);
        if (cause instanceof StoreUnavailableException unavailable && unavailable.isDamaged()) {
            return new ApiException(500, "Damaged", unavailable.getMessage());
        }
        if (cause instanceof StoreUnavailableException) {
            return new ApiException(503, "Unavailable", "a group of the store did not answer in time; try again");
        }
        return cause instanceof StorageException storage
                ? new ApiException(storage.error().status(), storage.error().code(), storage.error().message()) : cause;
    }
}
