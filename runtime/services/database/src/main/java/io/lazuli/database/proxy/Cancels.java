package io.lazuli.database.proxy;

import io.lazuli.kernel.ports.PortTable;
import io.lazuli.net.listen.RefusalLog;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the session for a cancel. A key is the backend's process id and a secret, with one character for each byte. Clients get a
 * secret of the proxy, so none can cancel at the server itself. Any thread.
 */
final class Cancels {

    private static final Logger LOG = LoggerFactory.getLogger(Cancels.class);
    /** Protocol 3.2 allows a secret of 256 bytes. */
    private static final int MAX_KEY_BYTES = Integer.BYTES + 256;
    /** At a time. A cancel needs no login, so strangers must not decide how much the nodes talk. */
    private static final int MAX_SEARCHES = 256;

    interface Target {
        /** Completes when the server has taken the cancel, or cannot. */
        CompletionStage<Void> cancel();
    }

    private final SecureRandom random = new SecureRandom();
    private final Map<String, Target> targets = new ConcurrentHashMap<>();
    private final Semaphore searches = new Semaphore(MAX_SEARCHES);
    private final RefusalLog log = new RefusalLog(PortTable.DATABASE.name());
    private final Function<String, CompletionStage<Boolean>> otherEdges;

    /** @param otherEdges runs {@link #atThisEdge} on them, within a time limit */
    Cancels(Function<String, CompletionStage<Boolean>> otherEdges) {
        this.otherEdges = otherEdges;
    }

    /** Gives the key for the client. It is as long as the server's, which fits the version that the two have agreed on. */
    String register(String serverKey, Target target) {
        byte[] secret = new byte[Math.max(Integer.BYTES, serverKey.length() - Integer.BYTES)];
        String key;
        do {
            random.nextBytes(secret);
            key = serverKey.substring(0, Integer.BYTES) + new String(secret, StandardCharsets.ISO_8859_1);
        } while (targets.putIfAbsent(key, target) != null);
        return key;
    }

    void forget(String key) {
        targets.remove(key);
    }

    /** The result tells whether a session has that key. */
    CompletionStage<Boolean> atThisEdge(String key) {
        Target target = targets.get(key);
        return target == null ? CompletableFuture.completedStage(false) : target.cancel().thenApply(done -> true);
    }

    CompletionStage<Boolean> atAnyEdge(String key) {
        if (targets.containsKey(key) || key.length() > MAX_KEY_BYTES) {
            return atThisEdge(key);
        }
        if (!searches.tryAcquire()) {
            log.refused("a client", MAX_SEARCHES + " cancels are on their way to other nodes");
            return CompletableFuture.completedStage(false);
        }
        return otherEdges.apply(key).whenComplete((found, failure) -> {
            searches.release();
            if (failure != null) {
                LOG.debug("not all edge nodes have answered a cancel: {}", failure.toString());
            }
        });
    }
}
