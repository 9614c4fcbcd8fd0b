package io.lazuli.spec.conf;

import com.typesafe.config.ConfigObject;
import io.lazuli.kernel.SettingsReader;
import io.lazuli.packing.image.ImageLock;
import io.lazuli.spec.conf.InvalidPackageException.Code;
import io.lazuli.spec.role.ImageOptions;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.role.RoleManifest;
import io.lazuli.spec.role.VolumeMount;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** How the paths that an image declares with {@code VOLUME} become volumes. */
public final class ImageVolumes {

    private ImageVolumes() {}

    /** Whether it has a name that a {@code VOLUME} at its path can get. */
    public static boolean isNamedAfterPath(VolumeMount mount) {
        return mount.name().equals(ImageLock.volumeName(mount.path())) || mount.name().equals(secondName(mount.path()));
    }

    /** See {@link PackageManifest#imageVolumes}. */
    static Map<String, List<String>> declared(List<RoleManifest> roles, ImageLock lock) {
        return roles.stream().filter(role -> role.options().hasImage()).collect(Collectors.toMap(
                RoleManifest::name, role -> lock.images().get(role.options().image().reference()).volumes()));
    }

    /** See {@link PackageManifest#volumeNames}. @param keys those of all roles */
    static Map<String, List<String>> names(List<RoleManifest> roles, ConfigObject keys) {
        return roles.stream().filter(role -> role.options().hasImage()).collect(Collectors.toMap(RoleManifest::name,
                role -> keys.get(role.name()) instanceof ConfigObject own
                        && own.get(VolumeConf.VOLUMES) instanceof ConfigObject block
                        ? block.keySet().stream().sorted().toList() : List.of()));
    }

    /** The path of a volume that a role names. Without a path of its own it is the {@code VOLUME} of that name. */
    static String path(SettingsReader volume, String name, List<String> declared) {
        String text = volume.has(VolumeConf.PATH) ? volume.string(VolumeConf.PATH)
                : declared.stream().filter(path -> ImageLock.volumeName(path).equals(name) || secondName(path).equals(name))
                        .findFirst().orElseThrow(() -> volume.wrong(VolumeConf.PATH, "is missing, and the image has no such"
                                + " VOLUME; name the directory, as in --volume " + name + "=/var/lib/app, or with 'path' if"
                                + " service.conf has the volume. 'lazuli config NAME' shows the paths of a deployment"));
        return VolumePaths.inImage(volume, VolumeConf.PATH, text);
    }

    /**
     * Adds a volume for each declared path that no named volume, no mounted file and no tmpfs covers.
     *
     * @param keys the names in the role's {@code volumes}, also those that are off
     */
    static List<VolumeMount> added(List<VolumeMount> named, Set<String> keys, List<String> declared, ImageOptions image) {
        // A first content covers nothing, so the volumes stay the same when a later package drops it.
        List<String> files = image.files().keySet().stream()
                .filter(path -> named.stream().noneMatch(mount -> mount.path().equals(path))).toList();
        Map<String, VolumeMount> mounts = new TreeMap<>();
        named.forEach(mount -> mounts.put(mount.name(), mount));
        for (String path : declared) {
            boolean covered = files.stream().anyMatch(outer -> VolumePaths.contains(outer, path))
                    || image.container().tmpfs().containsKey(path)
                    || named.stream().anyMatch(mount -> covers(mount, path, declared));
            String name = mounts.containsKey(ImageLock.volumeName(path)) ? secondName(path) : ImageLock.volumeName(path);
            if (!covered && !keys.contains(name) && VolumePaths.problemInImage(path).isEmpty()) {
                mounts.putIfAbsent(name, new VolumeMount(name, path, PackageLimits.DEFAULT_VOLUME_BYTES));
            }
        }
        return List.copyOf(mounts.values());
    }

    /** For a role with all its keys. Its package alone may break these rules, because {@code --no-volume} can mend that. */
    static void check(RoleManifest role) throws InvalidPackageException {
        List<VolumeMount> mounts = role.kind() == RoleKind.JOB ? List.of() : role.options().volumes().mounts();
        String flags = mounts.stream().map(mount -> "--no-volume " + role.name() + "." + mount.name())
                .collect(Collectors.joining(" "));
        if (mounts.size() > PackageLimits.MAX_VOLUMES_PER_ROLE) {
            throw new InvalidPackageException(Code.OUT_OF_RANGE, "role '" + role.name() + "' has " + mounts.size() + " volumes"
                    + " with those of its image, more than " + PackageLimits.MAX_VOLUMES_PER_ROLE + "; add some of " + flags);
        }
        if (!mounts.isEmpty() && role.options().sizing().scale().max() > 1) {
            throw new InvalidPackageException(Code.OUT_OF_RANGE, "role '" + role.name() + "' has a volume at "
                    + mounts.getFirst().path() + ", and "
                    + (role.options().volumes().inGroup() ? VolumeConf.FIXED_GROUP : "instances share no volume")
                    + ", so a scale rule must not add any; set"
                    + " scale.max = 1, or add " + flags + " if the files there need not last");
        }
    }

    /** A {@code VOLUME} that is named only to give it a size must not swallow another within it, which has data. */
    private static boolean covers(VolumeMount mount, String path, List<String> declared) {
        boolean ofImage = declared.contains(mount.path()) && mount.name().equals(ImageLock.volumeName(mount.path()));
        return ofImage ? mount.path().equals(path) : VolumePaths.contains(mount.path(), path);
    }

    /** For a path whose name the role has given to another. */
    private static String secondName(String path) {
        return ImageLock.volumeName("/image" + path);
    }
}
