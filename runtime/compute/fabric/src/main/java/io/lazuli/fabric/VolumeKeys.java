package io.lazuli.fabric;

import io.lazuli.fabric.api.FabricErrorCode;
import io.lazuli.fabric.api.FabricException;
import io.lazuli.fabric.api.Overrides;
import io.lazuli.fabric.api.UpdateService.Change;
import io.lazuli.kernel.config.ShellQuoting;
import io.lazuli.spec.conf.PackageManifest;
import io.lazuli.spec.conf.VolumeConf;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.role.RoleManifest;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.stream.Stream;

/** The keys of volumes that are set by hand. A request may give them without a role; a version has them by role. Pure. */
final class VolumeKeys {

    private static final String PREFIX = VolumeConf.VOLUMES + ".";

    private VolumeKeys() {}

    /** The path that a request gives this volume, with its role or without one, as it is written. */
    static Optional<String> givenPath(Overrides given, String role, String volume) {
        return Stream.of(role, Overrides.ALL_ROLES)
                .map(one -> given.values().get(Overrides.key(one, Overrides.KEYS + VolumeConf.pathKey(volume))))
                .filter(Objects::nonNull).findFirst();
    }

    /** The flag that puts a volume at this path, for a shell. */
    static String flag(String role, String volume, String path) {
        return "--volume "
                + ShellQuoting.quoteIfNeeded(role + "." + volume + (path.matches("(?s).*[:=].*") ? ",path=" : "=") + path);
    }

    /**
     * Gives each volume without a role to the programs with instances. A shared one goes to the jobs too. Other keys without
     * a path, and {@code off}, go to the roles that have the volume.
     *
     * @param earlier the overrides that the change starts with
     * @throws FabricException if no role fits
     */
    static Change withRoles(Change change, Overrides earlier, PackageManifest packaged) {
        Overrides named = change.overrides()
                .filter((role, property) -> !role.equals(Overrides.ALL_ROLES) || !property.startsWith(Overrides.KEYS + PREFIX));
        Map<String, Map<String, String>> known = earlier.keys();
        Map<String, Map<String, String>> byRole = new HashMap<>();
        change.overrides().keys().forEach((role, keys) -> byVolume(keys).forEach((volume, own) -> {
            List<RoleManifest> meant =
                    packaged.roles().stream().filter(one -> role.equals(Overrides.ALL_ROLES) || role.equals(one.name())).toList();
            if (meant.isEmpty() && own.equals(Map.of(VolumeConf.switchKey(volume), "on"))) {
                String text = role + "." + volume;
                throw refused("the package has no role '" + role + "' for the volume '" + volume + "'. If " + text + " is a"
                        + " directory, write --volume ./" + text + "/. A file cannot be a volume, so let the program keep it in"
                        + " a directory such as data, and use --volume data");
            }
            List<RoleManifest> having = meant.stream()
                    .filter(one -> declares(one, known.getOrDefault(one.name(), Map.of()), volume)).toList();
            if (having.isEmpty() && isOff(own, volume)) {
                throw refused("there is no volume '" + volume + "' to take away; 'lazuli config NAME' lists the volumes");
            }
            if (role.equals(Overrides.ALL_ROLES)) {
                List<RoleManifest> using =
                        having.stream().filter(one -> !isOff(known.getOrDefault(one.name(), Map.of()), volume)).toList();
                boolean shares = VolumeConf.ON.contains(own.getOrDefault(VolumeConf.sharedKey(volume), ""));
                boolean adjusts = own.keySet().stream().anyMatch(key -> !key.equals(VolumeConf.switchKey(volume)))
                        && !own.containsKey(VolumeConf.pathKey(volume)) && !shares && !using.isEmpty();
                List<RoleManifest> takers = isOff(own, volume) ? having : adjusts ? using : programs(packaged, shares);
                takers.forEach(one -> byRole.computeIfAbsent(one.name(), any -> new HashMap<>()).putAll(own));
            }
        }));
        return change.withOnly(Overrides.ofKeys(byRole).and(named));
    }

    private static Map<String, Map<String, String>> byVolume(Map<String, String> keys) {
        Map<String, Map<String, String>> byVolume = new TreeMap<>();
        keys.forEach((key, value) -> {
            Matcher volume = VolumeConf.OF_VOLUME.matcher(key);
            if (volume.matches()) {
                byVolume.computeIfAbsent(volume.group("name"), any -> new HashMap<>()).put(key, value);
            }
        });
        return byVolume;
    }

    private static boolean isOff(Map<String, String> keys, String volume) {
        return VolumeConf.OFF.contains(keys.getOrDefault(PREFIX + volume, ""));
    }

    private static boolean declares(RoleManifest role, Map<String, String> keys, String volume) {
        return byVolume(keys).containsKey(volume) || (role.options().volumes().ownerRole().isEmpty()
                && role.options().volumes().mounts().stream().anyMatch(mount -> mount.name().equals(volume)));
    }

    /** A job with the volumes of another role gets the new one from that. */
    private static List<RoleManifest> programs(PackageManifest packaged, boolean shared) {
        List<RoleManifest> programs = packaged.roles().stream().filter(role -> role.options().isProgram())
                .filter(role -> role.kind() != RoleKind.JOB || (shared && role.options().volumes().ownerRole().isEmpty()))
                .toList();
        if (programs.isEmpty()) {
            RoleManifest first = packaged.roles().getFirst();
            throw refused("the package has no program with instances that could have the volume. Role '" + first.name() + "': "
                    + VolumeConf.obstacle(first.kind(), first.options(), shared).orElseThrow());
        }
        return programs;
    }

    private static FabricException refused(String message) {
        return new FabricException(FabricErrorCode.INVALID_PACKAGE, message);
    }
}
