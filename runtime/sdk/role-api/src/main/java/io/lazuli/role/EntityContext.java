package io.lazuli.role;

import java.time.Duration;
import org.apache.pekko.persistence.typed.PersistenceId;

/**
 * What one copy of an entity knows and can do. All methods return at once and may be called from any thread.
 *
 * @param <C> the entity's commands
 */
public interface EntityContext<C> {

    /** 1 to 512 bytes in UTF-8. */
    String key();

    /** The only id under which this entity can store events or a state. */
    PersistenceId persistenceId();

    /** Reaches this key wherever it lives. It can be put into commands and events. */
    EntityRef<C> self();

    /** The instance in which this copy runs, for settings, the log and the clock. */
    RoleContext instance();

    /** As {@link RoleContext#entity(Class, String)}. */
    default <M> EntityRef<M> entity(Class<? extends EntityRole<M>> role, String key) {
        return instance().entity(role, key);
    }

    /**
     * Has this key get the command after the delay, at least once, whatever is restarted meanwhile. Replaces a reminder of the
     * same name. It is stored before any later event or answer of this copy. If it cannot be stored, the copy ends.
     *
     * @param name 1 to 512 bytes in UTF-8
     * @param delay at most 100 years; a negative one is due now
     * @throws IllegalArgumentException if a limit is exceeded, or the command has no JSON of at most 256 KiB
     */
    void remind(String name, C command, Duration delay);

    /**
     * Removes the reminder, if there is one. One that is already due may still arrive.
     *
     * @throws IllegalArgumentException if no reminder can have this name
     */
    void cancelReminder(String name);
}
