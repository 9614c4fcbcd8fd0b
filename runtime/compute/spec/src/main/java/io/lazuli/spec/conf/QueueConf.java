package io.lazuli.spec.conf;

import io.lazuli.kernel.SettingsReader;
import io.lazuli.role.delivery.QueueOptions;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.role.WatchedBlobs;
import java.util.List;

/** Reads the keys of a role in {@code service.conf} that become its {@link QueueOptions}. */
final class QueueConf {

    static final String BLOBS = "blobs";

    private static final List<String> KEYS =
            List.of("queue", "concurrency", "max-attempts", "encoding", "retry-delay", "visibility-timeout");
    private static final long MIN_VISIBILITY_MILLIS = 5_000;
    private static final long MAX_VISIBILITY_MILLIS = 3_600_000;

    private QueueConf() {}

    static QueueOptions options(SettingsReader role, RoleKind kind, String roleName) {
        if (role.has(BLOBS) && kind != RoleKind.QUEUE) {
            throw role.wrong(BLOBS, "is only for kind = queue");
        }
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

    private static String blobs(SettingsReader role) {
        if (role.has("queue")) {
            throw role.wrong(BLOBS, "cannot be set together with 'queue': a role takes either the changes of blobs, for which the"
                    + " cloud keeps a queue, or the messages of a queue of yours");
        }
        if (role.has("encoding") && !role.string("encoding").equals("text")) {
            throw role.wrong("encoding", "is not for a role with 'blobs', whose messages the cloud writes");
        }
        try {
            WatchedBlobs.parse(role.string(BLOBS));
            return role.string(BLOBS);
        } catch (IllegalArgumentException e) {
            throw role.wrong(BLOBS, e.getMessage());
        }
    }

    private static String name(SettingsReader role, String roleName) {
        String name = role.has("queue") ? role.string("queue") : roleName;
        try {
            QueueOptions.checkName(name, QueueOptions.POISON_SUFFIX);
        } catch (IllegalArgumentException e) {
            throw role.wrong("queue", (role.has("queue") ? "" : "is needed, since the role's name does not fit: ")
                    + e.getMessage());
        }
        return name;
    }

    private static QueueOptions read(SettingsReader role, String roleName) {
        String blobs = role.has(BLOBS) ? blobs(role) : "";
        QueueOptions usual = QueueOptions.NONE;
        return new QueueOptions(
                blobs.isEmpty() ? name(role, roleName) : "",
                role.has("concurrency") ? role.intIn("concurrency", 1, QueueOptions.MAX_CONCURRENCY) : usual.concurrency(),
                role.has("max-attempts") ? role.intIn("max-attempts", 1, QueueOptions.MAX_ATTEMPTS) : usual.maxAttempts(),
                role.has("encoding") && role.oneOf("encoding", "text", "base64").equals("base64"),
                role.has("retry-delay")
                        ? role.millisIn("retry-delay", 0, QueueOptions.MAX_RETRY_DELAY_MILLIS)
                        : usual.retryDelayMillis(),
                role.has("visibility-timeout")
                        ? role.millisIn("visibility-timeout", MIN_VISIBILITY_MILLIS, MAX_VISIBILITY_MILLIS)
                        : usual.visibilityTimeoutMillis(),
                blobs);
    }
}
