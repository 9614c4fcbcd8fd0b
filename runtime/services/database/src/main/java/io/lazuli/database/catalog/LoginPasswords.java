package io.lazuli.database.catalog;

import io.lazuli.database.model.Definition;
import java.util.List;

/**
 * The passwords of two users that take turns. This is a stored form.
 *
 * @param sealed as {@link Passwords} has sealed them. One that is not known is empty
 * @param rollSerial of the definition that has brought the idle user its next password; 0 unless a roll is under way
 */
public record LoginPasswords(int version, List<String> sealed, long rollSerial) {

    static final LoginPasswords LOST = new LoginPasswords(1, List.of("", ""), 0);

    int activeIndex() {
        return Definition.loginIndex(version);
    }

    int idleIndex() {
        return 1 - activeIndex();
    }

    boolean isAtSameStep(LoginPasswords other) {
        return version == other.version && rollSerial == other.rollSerial;
    }

    /** Leaves out the passwords, which are in clear in a cloud without a master key. */
    @Override
    public String toString() {
        return "passwords of version " + version;
    }
}
