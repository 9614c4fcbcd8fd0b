package io.lazuli.identity.device;

import io.lazuli.identity.directory.Fact.SessionValidity;

/**
 * What is kept of one device password. It is stored as JSON, by the names of its components.
 *
 * @param digest of the password's letters. Nobody can guess 90 bits, so a slow hash would add nothing
 * @param epoch of the user's {@link SessionValidity} when it was made
 * @param endMillis from when it does not count, or {@link #NO_END}
 */
record Device(String name, String digest, long epoch, long createdAtMillis, String createdBy, long endMillis) {

    static final long NO_END = Long.MAX_VALUE;

    enum State { ACTIVE, EXPIRED, ENDED }

    State state(SessionValidity validity, long nowMillis) {
        return validity.disabled() || validity.epoch() != epoch ? State.ENDED
                : nowMillis >= endMillis ? State.EXPIRED : State.ACTIVE;
    }
}
