package io.lazuli.admin.tokens;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Ends sessions for good. This node knows a sign-out at once, and keeps it until the store has taken it. Any thread. */
public final class SignOuts {

    private static final long STORE_TIMEOUT_MILLIS = 5_000;

    private final AccessStore store;
    /** By the id of the token. */
    private final Map<String, EndedSessions> unstored = new ConcurrentHashMap<>();

    public SignOuts(AccessStore store) {
        this.store = store;
    }

    /** @param latestMillis that a session can have as its end now */
    public boolean hasEnded(AccessCopy copy, String tokenId, long endMillis, long latestMillis) {
        return Stream.of(unstored, copy.table().signOuts()).map(ended -> ended.getOrDefault(tokenId, EndedSessions.NONE))
                .anyMatch(ended -> ended.contains(endMillis, latestMillis));
    }

    /** Completes when the end is stored, or at once during an upgrade. It fails after a few seconds without a majority. */
    public CompletionStage<Void> end(String tokenId, long endMillis) {
        unstored.merge(tokenId, EndedSessions.of(endMillis), EndedSessions::and);
        return flush();
    }

    /** Stores those that wait, if any. */
    public CompletionStage<Void> flush() {
        Map<String, EndedSessions> waiting = Map.copyOf(unstored);
        if (waiting.isEmpty() || !store.isWritable()) {
            return CompletableFuture.completedStage(null);
        }
        return store.update(table -> table.withSignOuts(waiting)).thenRun(() -> waiting.forEach(unstored::remove))
                .toCompletableFuture().copy().orTimeout(STORE_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
    }
}
