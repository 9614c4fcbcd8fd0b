package io.lazuli.entity;

import io.lazuli.api.Call;
import io.lazuli.fabric.state.StoredKey;
import io.lazuli.spec.web.CallableRole;
import io.lazuli.support.link.Reply;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** What the management API does with entities and actors. */
public interface EntityOperations {

    /**
     * A key that is live, or has failed lately.
     *
     * @param mailbox commands that wait or are not answered yet
     * @param lastError empty if there was none since its shard has started
     */
    record LiveKey(String key, boolean live, String node, int instance, int mailbox, long idleMillis, String lastError) {

        public static final Comparator<LiveKey> MOST_NOTABLE_FIRST = Comparator.<LiveKey>comparingInt(key -> -key.mailbox())
                .thenComparing(key -> key.lastError().isEmpty()).thenComparingLong(LiveKey::idleMillis);
    }

    /** @param live all of them, of which {@code keys} has the most notable */
    record Listing(int live, int unservedShards, List<LiveKey> keys) {

        public static final Listing EMPTY = new Listing(0, 0, List.of());
        public static final Listing UNSERVED = new Listing(0, 1, List.of());
    }

    /** The same operations, which find no role in another project than the one that admitted the call. */
    EntityOperations on(Call call);

    /** Fails with a {@code FabricException} if there is none. */
    CompletionStage<CallableRole> role(String deployment, String name);

    /** Sends any command, once. */
    CompletionStage<Reply.Result> ask(CallableRole role, String key, byte[] command, long timeoutMillis);

    /** Wakes no key. @param key empty for all */
    CompletionStage<Listing> list(CallableRole role, String key);

    /** The reminders and the last events of a key, which is not woken. */
    CompletionStage<StoredKey> stored(CallableRole role, String key, long beforeSequenceNr, int maxEvents);
}
