package io.lazuli.systemtest.api;

import io.lazuli.kernel.FormatLevel;
import io.lazuli.storage.model.StorageErrorCode;
import io.lazuli.storage.model.StorageException;
import io.lazuli.storage.partition.blob.service.LostBlob;
import io.lazuli.storage.partition.blob.service.LostBlobSearch;
import io.lazuli.storage.service.routes.LostBlobRoutes;
import java.util.List;
import java.util.Set;

/** A search of two pages. */
final class ScriptedLostBlobs {

    private ScriptedLostBlobs() {}

    static LostBlobRoutes routes() {
        List<LostBlob> blobs = List.of(
                new LostBlob("shop", "photos", "a\n\"b\".jpg", true, Set.of(LostBlob.Part.SNAPSHOT, LostBlob.Part.CURRENT)),
                new LostBlob("shop", "photos", "c.jpg", false, Set.of(LostBlob.Part.DELETED)));
        return new LostBlobRoutes(marker -> switch (marker) {
            case "" -> new LostBlobSearch.Page(blobs, List.of(), List.of("node-2"), 7, "next");
            case "next" -> new LostBlobSearch.Page(List.of(), List.of("shop/videos"), List.of(), 0, "");
            default -> throw new StorageException(StorageErrorCode.INVALID_MARKER);
        }, FormatLevel.at(FormatLevel.SLOTS));
    }
}
