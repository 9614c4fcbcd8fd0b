package io.lazuli.entity;

import io.lazuli.fabric.state.StoredKey;
import io.lazuli.storage.journal.RoleJournals;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Reads keys straight from the store. It writes nothing, and their shards do not notice it. */
record StoredKeys(RoleJournals journals) {

    CompletionStage<StoredKey> read(String deployment, String role, String key, long beforeSequenceNr, int maxEvents) {
        return journals.findShard(deployment, ShardId.ofKey(deployment, role, key).storedName()).thenCompose(
                shard -> shard.map(rows -> StoredKey.read(rows, key, beforeSequenceNr, maxEvents))
                        .orElseGet(() -> CompletableFuture.completedFuture(StoredKey.EMPTY)));
    }
}
