package io.lazuli.kernel;

import java.util.Set;

/**
 * When a node tells all others something. News go out at once. What has not changed is repeated, since a message may be lost:
 * at every occasion in a small cloud, rarely in a large one, where such messages grow with the square of the nodes.
 */
public final class BroadcastPace {

    /** Up to so many nodes it costs little that all tell all. */
    public static final int FEW_NODES = 8;
    /** Until the first repeat in a larger cloud. */
    public static final long REPEAT_NANOS = 5_000_000_000L;
    /** Between further ones. Nodes of format level 4 forget another's clock after 20 s. */
    public static final long RARE_REPEAT_NANOS = 15_000_000_000L;

    private Object toldContent;
    private Set<?> toldRecipients = Set.of();
    private long repeatAtNanos;

    /** Whether the content is to be sent now; if so, it counts as sent. Neither it nor the set may change afterwards. */
    public boolean isDue(Object content, Set<?> recipients, long nowNanos) {
        boolean repeats = content.equals(toldContent) && toldRecipients.containsAll(recipients);
        if (recipients.size() > FEW_NODES && repeats && nowNanos - repeatAtNanos < 0) {
            return false;
        }
        toldContent = content;
        toldRecipients = recipients;
        repeatAtNanos = nowNanos + (repeats ? RARE_REPEAT_NANOS : REPEAT_NANOS);
        return true;
    }
}
