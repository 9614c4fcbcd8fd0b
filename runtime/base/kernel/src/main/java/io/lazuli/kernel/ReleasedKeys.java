package io.lazuli.kernel;

import org.apache.pekko.actor.typed.internal.receptionist.DefaultServiceKey;
import org.apache.pekko.actor.typed.receptionist.ServiceKey;

/**
 * Keys of the receptionist for actors whose class has moved. A key travels with the name of its message type, so old and new
 * nodes find each other's actors only under the released name.
 */
public final class ReleasedKeys {

    private ReleasedKeys() {}

    /** Equals what {@link ServiceKey#create} gave for that id while the message type had the binary name {@code typeName}. */
    public static <T> ServiceKey<T> of(String typeName, String id) {
        return new DefaultServiceKey<>(id, typeName);
    }
}
