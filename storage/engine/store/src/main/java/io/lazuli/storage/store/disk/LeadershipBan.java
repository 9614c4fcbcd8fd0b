package io.lazuli.storage.store.disk;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * The reasons why this node should lead no group of the store, by cause. Any part of the node imposes and lifts its
 * own; the ban ends when the last is lifted.
 *
 * <p>While there is a reason, {@link StoreKeeper} hands over each group that this node leads, at once, to a voter that
 * has caught up and has no ban itself, and no other node hands a group to this one. The node goes on to vote, to follow
 * and to serve reads. It may still win an election, and then hands over again: where no other voter can take over,
 * because it is alone or the others are banned or away, it goes on to lead, since a group without a leader serves
 * nobody.
 *
 * <p>Nothing is kept over a restart. Any thread may use it.
 */
public final class LeadershipBan {

    private final Map<String, String> reasonsByCause = new ConcurrentSkipListMap<>();
    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();

    /**
     * Holds until {@link #lift} with the same cause. Imposing again replaces the reason.
     *
     * @param cause a constant of the part that imposes it, for example {@code clock}; each has one reason at a time
     * @param reason a clause for a person who reads a log, for example {@code its clock differs from the majority's}
     */
    public void impose(String cause, String reason) {
        if (!Objects.equals(reasonsByCause.put(cause, reason), reason)) {
            listeners.forEach(Runnable::run);
        }
    }

    /** Does nothing if the cause has imposed none. */
    public void lift(String cause) {
        if (reasonsByCause.remove(cause) != null) {
            listeners.forEach(Runnable::run);
        }
    }

    public boolean isImposed() {
        return !reasonsByCause.isEmpty();
    }

    /** In the order of their causes. */
    public List<String> reasons() {
        return List.copyOf(reasonsByCause.values());
    }

    /** Calls {@code listener} after each change, on the thread that made it; it must not block. */
    public void onChange(Runnable listener) {
        listeners.add(listener);
    }
}
