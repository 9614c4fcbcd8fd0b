package io.lazuli.spec.conf;

import io.lazuli.kernel.SettingsReader;
import io.lazuli.role.delivery.QueueOptions;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.role.WatchedBlobs;

/** Reads the keys of a role in {@code service.conf} that become its {@link QueueOptions}. */
final class QueueConf {

    private QueueConf() {}

    static String name(SettingsReader role, String key) {
        return checked(role, role.string(key), "");
    }

    /** The cloud names the queue of a role with {@code blobs}. */
    static String defaultName(RoleDraft role) {
        return !role.is(RoleKind.QUEUE) || role.has("blobs") ? ""
                : checked(role, role.spec().name(), "is needed, since the role's name does not fit: ");
    }

    private static String checked(SettingsReader role, String name, String reason) {
        try {
            QueueOptions.checkName(name, QueueOptions.POISON_SUFFIX);
            return name;
        } catch (IllegalArgumentException e) {
            throw role.wrong("queue", reason + e.getMessage());
        }
    }

    static String blobs(RoleDraft role, String key) {
        role.parsed(key, () -> WatchedBlobs.parse(role.string(key)));
        return role.string(key);
    }
}
