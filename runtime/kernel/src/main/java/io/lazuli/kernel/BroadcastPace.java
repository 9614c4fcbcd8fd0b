package io.lazuli.kernel;

import java.util.Set;

/**
 * When a node tells all others something. News go out at once. What has not changed is repeated, since a message may be lost:
 * at every occasion in a small cloud, rarely in a large one, where such messages grow with the square of the nodes.
 */
public final class BroadcastPace {

    /** Up to so many nodes it costs little that all tell all. */
    public static final int FEW_NODES = 8;
    /** Between repeats in a larger cloud. */
    public static final long REPEAT_NANOS = 5_000_000_000L;

    private Object toldContent;
    private Set<?> toldRecipients = Set.of();
    private long toldNanos;

    /** Whether the content is to be sent now; if so, it counts as sent. Neither it nor the set may change afterwards. */
    public boolean isDue(Object content, Set<?> recipients, long nowNanos) {
        if (recipients.size() > FEW_NODES && content.equals(toldContent) && toldRecipients.containsAll(recipients)
                && nowNanos - toldNanos < REPEAT_NANOS) {
            return false;
        }
        toldContent = content;
        toldRecipients = recipients;
        toldNanos = nowNanos;
        return true;
    }
}
