package io.lazuli.storage.partition.writer;

import io.lazuli.storage.model.StorageErrorCode;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** How errors are kept among the answers of calls: by their names, which are ASCII and never change. */
public final class KeptErrors {

    private KeptErrors() {}

    public static byte[] encode(StorageErrorCode error) {
        return error.name().getBytes(StandardCharsets.US_ASCII);
    }

    /** What only a later version knows becomes InternalError. */
    public static StorageErrorCode decode(byte[] kept, int from) {
        String name = new String(kept, from, kept.length - from, StandardCharsets.US_ASCII);
        return Arrays.stream(StorageErrorCode.values()).filter(error -> error.name().equals(name)).findAny()
                .orElse(StorageErrorCode.INTERNAL_ERROR);
    }
}
