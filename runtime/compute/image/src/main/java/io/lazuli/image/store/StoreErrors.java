package io.lazuli.image.store;

import io.lazuli.api.ApiException;
import io.lazuli.fabric.api.FabricAsking;
import io.lazuli.fabric.api.FabricException;
import io.lazuli.storage.model.StorageErrorCode;
import io.lazuli.storage.model.StorageException;
import io.lazuli.storage.store.StoreUnavailableException;
import java.util.concurrent.CompletionException;

/** Turns the failures of the storage into errors of the management API. */
final class StoreErrors {

    /** Work that may also throw {@code X}. */
    interface Work<T, X extends Exception> {
        T run() throws X;
    }

    private StoreErrors() {}

    static <T, X extends Exception> T explained(Work<T, X> work) throws X {
        try {
            return work.run();
        } catch (StorageException | StoreUnavailableException | FabricException | CompletionException e) {
            if (e instanceof StorageException refused && refused.error() == StorageErrorCode.INSUFFICIENT_STORAGE) {
                throw new ApiException(507, "InsufficientStorage",
                        "the cloud's disks have no room for the image; 'lazuli status' tells which are full");
            }
            throw new ApiException(503, "Unavailable", "the storage of images does not answer: " + FabricAsking.rootMessage(e));
        }
    }
}
