package io.lazuli.role;

/**
 * Implemented by the class of a role whose stored events, snapshots or states no longer fit its code. It changes what is read,
 * never what is stored, so a rule has to stay as long as its events do.
 *
 * <pre>{@code
 * public StoredEvent upgrade(StoredEvent event) {
 *     return event.type().equals("shop.Cart$Put") ? event.as(Added.class).with("count", 1) : event;
 * }
 * }</pre>
 */
public interface EventUpgrade {

    /**
     * Called for each stored JSON object at each recovery, also for those of the present code, from any thread. An exception
     * fails the recovery.
     */
    StoredEvent upgrade(StoredEvent event);
}
