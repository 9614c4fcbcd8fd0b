package io.lazuli.spec.conf;

import io.lazuli.kernel.SettingsReader;
import io.lazuli.packing.image.ImageLock;
import io.lazuli.spec.role.ImageOptions;
import io.lazuli.spec.role.RoleManifest;
import io.lazuli.spec.role.TmpfsOptions;
import io.lazuli.spec.role.VolumeMount;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The key {@code tmpfs} of an image. */
final class TmpfsConf {

    static final String KEY = "tmpfs";

    private static final int MAX_MOUNTS = 16;

    private TmpfsConf() {}

    /** The options as they are written, by their paths inside. */
    static Map<String, String> read(SettingsReader role, String key) {
        Map<String, String> written = role.stringsByName(key);
        if (written.size() > MAX_MOUNTS) {
            throw role.wrong(KEY, "can have at most " + MAX_MOUNTS + " entries, not " + written.size());
        }
        Map<String, String> mounts = new TreeMap<>();
        written.forEach((target, options) -> {
            String path = target.startsWith("/") && ImageLock.normalized(target).equals(TmpfsOptions.SHARED_MEMORY)
                    ? TmpfsOptions.SHARED_MEMORY : VolumePaths.inImage(role, KEY, target);
            try {
                TmpfsOptions.parse(options);
            } catch (IllegalArgumentException e) {
                throw role.wrong(KEY, "at " + path + ", " + e.getMessage());
            }
            if (mounts.put(path, options) != null) {
                throw role.wrong(KEY, "has '" + path + "' twice");
            }
        });
        return mounts;
    }

    /** Refuses a tmpfs at the path of another mount. Jobs have the volumes of their owners already. */
    static void checkPaths(SettingsReader top, List<RoleManifest> roles) {
        for (RoleManifest role : roles) {
            ImageOptions image = role.options().image();
            SettingsReader keys = top.under("roles." + role.name());
            for (VolumeMount mount : role.options().volumes().mounts()) {
                if (image.container().tmpfs().containsKey(mount.path())) {
                    throw keys.wrong(KEY, "volume '" + mount.name() + "' has " + mount.path() + " too; keep only one of them");
                }
            }
            image.container().tmpfs().keySet().stream().filter(image.files()::containsKey).sorted().findFirst()
                    .ifPresent(path -> {
                        throw keys.wrong(KEY, "'files' has " + path + " too; keep only one of them");
                    });
        }
    }
}
