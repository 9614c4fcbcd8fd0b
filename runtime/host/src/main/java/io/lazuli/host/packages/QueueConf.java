package io.lazuli.host.packages;

import io.lazuli.host.RoleKind;
import io.lazuli.kernel.SettingsReader;
import io.lazuli.role.delivery.QueueOptions;
import java.util.List;

/** Reads the keys of a role in {@code service.conf} that become its {@link QueueOptions}. */
final class QueueConf {

    private static final List<String> KEYS =
            List.of("queue", "concurrency", "max-attempts", "encoding", "retry-delay", "visibility-timeout");
    private static final long MIN_VISIBILITY_MILLIS = 5_000;
    private static final long MAX_VISIBILITY_MILLIS = 3_600_000;

    private QueueConf() {}

    static QueueOptions options(SettingsReader role, RoleKind kind, String roleName) {
        if (kind == RoleKind.QUEUE || (kind == RoleKind.ENTITY && role.has("queue"))) {
            return read(role, roleName);
        }
        for (String key : KEYS) {
            if (role.has(key) && !(kind == RoleKind.WORKFLOW && key.equals("concurrency"))) {
                throw role.wrong(key, "is only for kind = queue, or an entity with a 'queue'");
            }
        }
        return QueueOptions.NONE;
    }

    private static QueueOptions read(SettingsReader role, String roleName) {
        String name = role.has("queue") ? role.string("queue") : roleName;
        try {
            QueueOptions.checkName(name, QueueOptions.POISON_SUFFIX);
        } catch (IllegalArgumentException e) {
            throw role.wrong("queue", (role.has("queue") ? "" : "is needed, since the role's name does not fit: ")
                    + e.getMessage());
        }
        QueueOptions usual = QueueOptions.NONE;
        return new QueueOptions(
                name,
                role.has("concurrency") ? role.intIn("concurrency", 1, QueueOptions.MAX_CONCURRENCY) : usual.concurrency(),
                role.has("max-attempts") ? role.intIn("max-attempts", 1, QueueOptions.MAX_ATTEMPTS) : usual.maxAttempts(),
                role.has("encoding") && role.oneOf("encoding", "text", "base64").equals("base64"),
                role.has("retry-delay")
                        ? role.millisIn("retry-delay", 0, QueueOptions.MAX_RETRY_DELAY_MILLIS)
                        : usual.retryDelayMillis(),
                role.has("visibility-timeout")
                        ? role.millisIn("visibility-timeout", MIN_VISIBILITY_MILLIS, MAX_VISIBILITY_MILLIS)
                        : usual.visibilityTimeoutMillis());
    }
}
