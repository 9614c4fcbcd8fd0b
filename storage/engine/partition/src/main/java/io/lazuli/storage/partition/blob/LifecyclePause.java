package io.lazuli.storage.partition.blob;

import io.lazuli.kernel.wire.WireMessage;
import java.util.ArrayList;
import java.util.List;

/**
 * The time that a container has spent in a backup. Its blobs keep their dates, so lifecycle rules leave this time out of their
 * age. Otherwise the blobs of an old backup would be deleted on arrival.
 */
public record LifecyclePause(long fromMillis, long toMillis) implements WireMessage {

    /** Of one container. Beyond it the two oldest become one, which makes no blob older. */
    static final int MAX_PAUSES = 16;

    /** @param pauses oldest first, without overlap, and so is the result */
    static List<LifecyclePause> with(List<LifecyclePause> pauses, LifecyclePause latest) {
        long fromMillis = pauses.isEmpty() ? latest.fromMillis : Math.max(latest.fromMillis, pauses.getLast().toMillis);
        if (fromMillis >= latest.toMillis) {
            return pauses;
        }
        List<LifecyclePause> all = new ArrayList<>(pauses);
        all.add(new LifecyclePause(fromMillis, latest.toMillis));
        if (all.size() > MAX_PAUSES) {
            LifecyclePause oldest = all.removeFirst();
            LifecyclePause next = all.getFirst();
            all.set(0, new LifecyclePause(next.fromMillis - oldest.lengthMillis(), next.toMillis));
        }
        return List.copyOf(all);
    }

    /** The time between two dates that lies in no pause. */
    static long ageMillis(List<LifecyclePause> pauses, long sinceMillis, long nowMillis) {
        long ageMillis = nowMillis - sinceMillis;
        for (LifecyclePause pause : pauses) {
            ageMillis -= Math.max(0, Math.min(nowMillis, pause.toMillis) - Math.max(sinceMillis, pause.fromMillis));
        }
        return ageMillis;
    }

    /** 0 if it ends before it begins, as with a clock that is behind the one of the backup. */
    long lengthMillis() {
        return Math.max(0, toMillis - fromMillis);
    }
}
