package io.lazuli.spec.conf;

import io.lazuli.kernel.SettingsReader;
import io.lazuli.spec.role.RoleManifest;
import io.lazuli.spec.role.RoleOptions;
import io.lazuli.spec.role.VolumeMount;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The entries of {@code files} that have the path of a volume. They are not mounted, but fill that volume when it is new. */
public final class FirstContents {

    /** @param owner the role that has it for itself; empty if it is shared */
    private record Volume(String owner, String name) {

        static Volume of(RoleManifest role, VolumeMount mount) {
            String owner = role.options().volumes().ownerRole();
            return new Volume(mount.shared() ? "" : owner.isEmpty() ? role.name() : owner, mount.name());
        }
    }

    private FirstContents() {}

    /** The folders in the package, by the paths of their volumes. */
    public static Map<String, String> of(RoleOptions role) {
        Map<String, String> files = role.image().files();
        return role.volumes().mounts().stream().map(VolumeMount::path).filter(files::containsKey).distinct()
                .collect(Collectors.toMap(path -> path, files::get));
    }

    /** Gives the entry to all roles and jobs that use the volume, because any of them may start first. */
    static List<RoleManifest> givenToAllUsers(SettingsReader top, List<RoleManifest> roles) {
        Map<Volume, String> folders = new HashMap<>();
        for (RoleManifest role : roles) {
            for (VolumeMount mount : role.options().volumes().mounts()) {
                String folder = role.options().image().files().get(mount.path());
                String earlier = folder == null ? null : folders.putIfAbsent(Volume.of(role, mount), folder);
                if (earlier != null && !earlier.equals(folder)) {
                    throw top.under("roles." + role.name()).wrong(MountedFiles.KEY, "volume '" + mount.name()
                            + "' cannot begin with both '" + earlier + "' and '" + folder + "'; keep only one of them");
                }
            }
        }
        return folders.isEmpty() ? roles : roles.stream().map(role -> withFolders(role, folders)).toList();
    }

    private static RoleManifest withFolders(RoleManifest role, Map<Volume, String> folders) {
        Map<String, String> files = new HashMap<>(role.options().image().files());
        role.options().volumes().mounts().stream().filter(mount -> folders.containsKey(Volume.of(role, mount)))
                .forEach(mount -> files.put(mount.path(), folders.get(Volume.of(role, mount))));
        return role.withOptions(role.options().with("image.files", files));
    }
}
