package io.lazuli.fabric;

import io.lazuli.fabric.api.FabricErrorCode;
import io.lazuli.fabric.api.FabricException;
import io.lazuli.fabric.api.Overrides;
import io.lazuli.fabric.api.UpdateService.Change;
import io.lazuli.fabric.volume.Volume;
import io.lazuli.spec.conf.ImageVolumes;
import io.lazuli.spec.conf.PackageManifest;
import io.lazuli.spec.conf.VolumeConf;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.role.RoleSpec;
import io.lazuli.spec.role.VolumeMount;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.stream.Stream;

/**
 * What an update does with the volumes of a role whose new image has other {@code VOLUME} paths. Pure.
 *
 * <p>A volume that would go is pinned by the key {@code volumes.NAME.path}. A flag always sets {@code volumes.NAME} too, so a
 * path alone marks a pin. Only volumes that the current version mounts are pinned, so none covers newer files.
 *
 * @param current the roles before the update
 * @param earlier their overrides
 * @param declared the {@code VOLUME} paths of their images, by role
 * @param next the new package, without keys
 */
record ImageVolumeChanges(List<RoleSpec> current, Overrides earlier, Map<String, List<String>> declared, PackageManifest next) {

    private record Mounted(String role, VolumeMount mount) {

        String path() {
            return mount.path();
        }

        String pathKey() {
            return Overrides.key(role, Overrides.KEYS + VolumeConf.pathKey(mount.name()));
        }

        String switchKey() {
            return Overrides.key(role, Overrides.KEYS + VolumeConf.switchKey(mount.name()));
        }

        /** As the flags name it. */
        String flagName() {
            return role + "." + mount.name();
        }
    }

    /**
     * As {@link RoleValues#carriedOver}, with the pins. They outlast a reset, and a change can turn their volumes off.
     *
     * @throws FabricException if another volume would take the path of a pinned one
     */
    Overrides carriedOver(Change change) {
        List<Mounted> pinned = mounted().filter(volume -> needsPin(volume, change)).toList();
        Overrides pins = pinned.stream().map(volume -> new Overrides(Map.of(volume.pathKey(), volume.path()), true))
                .reduce(Overrides.NONE, Overrides::and);
        Overrides basis = without(earlier, mounted().filter(this::hasPin).map(Mounted::pathKey)).and(pins);
        Overrides carried = RoleValues.carriedOver(basis, next, VolumeKeys.withRoles(change, basis, next));
        pinned.forEach(volume -> requireFreePath(volume, pins.and(carried)));
        // A new size comes with 'on', which would hide that the path is a pin.
        return without(change.reset() ? pins.and(carried) : carried, pinned.stream()
                .filter(volume -> !givesPath(change, volume) && "on".equals(carried.values().get(volume.switchKey())))
                .map(Mounted::switchKey));
    }

    /**
     * Gives the warnings for the version that {@link #carriedOver} has led to.
     *
     * @throws FabricException if a {@code VOLUME} has moved, and the change does not say where its files belong
     */
    List<String> check(String deployment, DeployablePackage target, Change change) {
        List<String> warnings = new ArrayList<>();
        for (Mounted volume : mounted().filter(one -> isUndeclared(one) && stays(one, target)).toList()) {
            Optional<String> newPath = newPath(volume, target);
            if (newPath.isPresent() && !givesPath(change, volume)) {
                throw moved(volume, newPath.get(), target);
            }
            if (newPath.isPresent()) {
                warnings.add("the new image of role '" + volume.role() + "' has its VOLUME at " + newPath.get() + ", but volume '"
                        + volume.mount().name() + "' stays at " + volume.path() + "; make sure that the program looks there");
            } else if (!hasPin(volume) && needsPin(volume, change)) {
                warnings.add("the new image of role '" + volume.role() + "' has no VOLUME " + volume.path()
                        + ", but the role keeps its volume '" + volume.mount().name() + "' there; 'lazuli set " + deployment
                        + " --no-volume " + volume.flagName() + "' takes it away");
            }
        }
        return warnings;
    }

    /** For a first version: a sentence for each volume of a removed deployment's {@code VOLUME} that its image lacks. */
    static List<String> unused(String deployment, List<RoleSpec> first, List<Volume> stored) {
        return stored.stream().filter(volume -> !volume.isDeleted() && ImageVolumes.isNamedAfterPath(volume.mount()))
                .filter(volume -> volume.mount().path().startsWith("/") && first.stream()
                        .anyMatch(role -> role.name().equals(volume.instance().role()) && role.options().hasImage()))
                .map(volume -> new Mounted(volume.instance().role(), volume.mount()))
                .filter(volume -> VolumeAdmission.mount(first, volume.role(), volume.mount().name()).isEmpty())
                .map(volume -> "role '" + volume.role() + "' starts without the files of its earlier volume '"
                        + volume.mount().name() + "'; to use them, run: lazuli set " + deployment + " "
                        + VolumeKeys.flag(volume.role(), volume.mount().name(), volume.path())).distinct().toList();
    }

    private Stream<Mounted> mounted() {
        return current.stream().filter(role -> role.options().hasImage())
                .flatMap(role -> role.ownVolumes().stream().map(mount -> new Mounted(role.name(), mount)));
    }

    private void requireFreePath(Mounted pinned, Overrides overrides) {
        Map<String, String> paths = new TreeMap<>();
        next.role(pinned.role()).orElseThrow().options().volumes().mounts().stream()
                .filter(mount -> isNamedByPackage(pinned.role(), mount)).forEach(mount -> paths.put(mount.name(), mount.path()));
        Map<String, String> keys = overrides.keys().getOrDefault(pinned.role(), Map.of());
        keys.forEach((key, value) -> {
            Matcher volume = VolumeConf.OF_VOLUME.matcher(key);
            if (volume.matches() && VolumeConf.PATH.equals(volume.group("inner"))) {
                paths.put(volume.group("name"), value);
            }
        });
        paths.entrySet().removeIf(volume -> !volume.getValue().equals(pinned.path())
                || VolumeConf.OFF.contains(keys.getOrDefault(VolumeConf.switchKey(volume.getKey()), "")));
        String name = pinned.mount().name();
        if (paths.remove(name) != null && !paths.isEmpty()) {
            throw new FabricException(FabricErrorCode.INVALID_PACKAGE, "role '" + pinned.role() + "' has the data of "
                    + pinned.path() + " in volume '" + name + "', and volume '" + paths.keySet().iterator().next()
                    + "' would take its place. To keep the data, give that volume the name '" + name + "'. Otherwise use:"
                    + "\n  --no-volume " + pinned.flagName() + "  # the role starts without them");
        }
    }

    private boolean hasPin(Mounted volume) {
        return ImageVolumes.isNamedAfterPath(volume.mount()) && earlier.values().containsKey(volume.pathKey())
                && !earlier.values().containsKey(volume.switchKey());
    }

    private boolean needsPin(Mounted volume, Change change) {
        if (!staysImage(volume.role()) || isNamedByPackage(volume.role(), volume.mount())) {
            return false;
        }
        boolean implicit = ImageVolumes.isNamedAfterPath(volume.mount()) && pathsBefore(volume).contains(volume.path())
                && (change.reset() || !earlier.values().containsKey(volume.pathKey()));
        return hasPin(volume) || (implicit && (isUndeclared(volume) || mayBeCovered(volume)));
    }

    /** A {@code VOLUME} within a volume that is pinned or moved would count as covered, and start without its data. */
    private boolean mayBeCovered(Mounted inner) {
        List<String> undeclared = mounted().filter(other -> other.role().equals(inner.role()) && isUndeclared(other))
                .map(Mounted::path).toList();
        return !undeclared.isEmpty()
                && Stream.concat(undeclared.stream(), addedPaths(inner)).anyMatch(outer -> inner.path().startsWith(outer + "/"));
    }

    /** Whether it holds a {@code VOLUME} that the new image lacks. Its name may be any. */
    private boolean isUndeclared(Mounted volume) {
        return staysImage(volume.role()) && (hasPin(volume) || pathsBefore(volume).contains(volume.path()))
                && !pathsAfter(volume).contains(volume.path());
    }

    private boolean staysImage(String role) {
        return next.role(role).filter(found -> found.options().hasImage() && found.kind() != RoleKind.JOB).isPresent();
    }

    private boolean isNamedByPackage(String role, VolumeMount mount) {
        return next.volumeNames().getOrDefault(role, List.of()).contains(mount.name());
    }

    private List<String> pathsBefore(Mounted volume) {
        return declared.getOrDefault(volume.role(), List.of());
    }

    private List<String> pathsAfter(Mounted volume) {
        return next.imageVolumes().getOrDefault(volume.role(), List.of());
    }

    /** The {@code VOLUME} paths that are new to the role of this volume. */
    private Stream<String> addedPaths(Mounted volume) {
        return pathsAfter(volume).stream().filter(path -> !pathsBefore(volume).contains(path)
                && mounted().noneMatch(other -> other.role().equals(volume.role()) && other.path().equals(path)));
    }

    /** Where the new image may expect the files. A path above or below the old one is the most likely. */
    private Optional<String> newPath(Mounted volume, DeployablePackage target) {
        List<String> lasting = addedPaths(volume).filter(path -> path.chars().noneMatch(Character::isISOControl)
                && mountsOf(target, volume).anyMatch(mount -> (path + "/").startsWith(mount.path() + "/"))).toList();
        return lasting.stream().filter(path -> path.startsWith(volume.path() + "/") || volume.path().startsWith(path + "/"))
                .findFirst().or(() -> lasting.stream().findFirst());
    }

    private FabricException moved(Mounted volume, String newPath, DeployablePackage target) {
        boolean taken = mountsOf(target, volume).anyMatch(mount -> mount.path().equals(newPath)
                && (isNamedByPackage(volume.role(), mount)
                        || target.overrides().values().containsKey(new Mounted(volume.role(), mount).pathKey())));
        return new FabricException(FabricErrorCode.INVALID_PACKAGE, "the new image of role '" + volume.role()
                + "' has its VOLUME at " + newPath + ", but the data are in volume '" + volume.mount().name() + "' at "
                + volume.path() + "; say where they belong, by one of these:"
                + (taken ? "" : "\n  " + VolumeKeys.flag(volume.role(), volume.mount().name(), newPath)
                        + "  # the files move to the new path")
                + "\n  " + VolumeKeys.flag(volume.role(), volume.mount().name(), volume.path()) + "  # they stay at the old path"
                + "\n  --no-volume " + volume.flagName() + "  # the role starts without them");
    }

    private static boolean stays(Mounted volume, DeployablePackage target) {
        return VolumeAdmission.mount(target.roles(), volume.role(), volume.mount().name())
                .filter(mount -> mount.path().equals(volume.path())).isPresent();
    }

    private static Stream<VolumeMount> mountsOf(DeployablePackage target, Mounted volume) {
        return target.roles().stream().filter(role -> role.name().equals(volume.role()))
                .flatMap(role -> role.ownVolumes().stream());
    }

    private static boolean givesPath(Change change, Mounted volume) {
        return VolumeKeys.givenPath(change.overrides(), volume.role(), volume.mount().name()).isPresent();
    }

    private static Overrides without(Overrides all, Stream<String> keys) {
        List<String> removed = keys.toList();
        return all.filter((role, property) -> !removed.contains(Overrides.key(role, property)));
    }
}
