package io.lazuli.spec.conf;

import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigValue;
import io.lazuli.kernel.SettingsReader;
import io.lazuli.packing.ApplicationLayer;
import io.lazuli.packing.image.ImageLock;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.role.RoleManifest;
import io.lazuli.spec.role.RoleOptions;
import io.lazuli.spec.role.VolumeMount;
import io.lazuli.spec.role.VolumeOptions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Reads the keys of a role in {@code service.conf} that become its {@link VolumeOptions}. */
public final class VolumeConf {

    public static final String VOLUMES = "volumes";
    public static final String VOLUMES_OF = "volumes-of";
    static final String UPDATE = "update";
    public static final String PATH = "path";
    private static final String SIZE = "size";
    private static final String SHARED = "shared";
    private static final String READ_ONLY = "read-only";
    static final String FIXED_GROUP = "roles that share a volume have a fixed number of instances";
    /** A key that is set by hand. Without an inner key its value is on or off. */
    public static final Pattern OF_VOLUME = Pattern.compile(
            "(?<entry>volumes\\.(?<name>" + ServiceConf.NAME_REGEX + "))(\\.(?<inner>path|size|shared|read-only))?");
    public static final Set<String> OFF = Set.of("off", "false", "no");

    public static final Set<String> ON = Set.of("on", "true", "yes");

    static final KeyType<Long> SIZE_BYTES = KeyType.bytes(PackageLimits.MIN_VOLUME_BYTES, PackageLimits.MAX_VOLUME_BYTES);
    private static final List<String> UNITS = List.of("", "K", "M", "G", "T");
    private static final int BITS_PER_UNIT = 10;
    private static final String EXAMPLE = "volumes { data { path = \"data\", size = 10G } }";

    private VolumeConf() {}

    /** The keys that give a role this volume. */
    public static Map<String, String> keysOf(VolumeMount mount) {
        Map<String, String> keys = new HashMap<>(Map.of(switchKey(mount.name()), "on", pathKey(mount.name()), mount.path(),
                sizeKey(mount.name()), exactSize(mount.sizeBytes())));
        if (mount.shared()) {
            keys.put(sharedKey(mount.name()), "on");
        }
        if (mount.readOnly()) {
            keys.put(switchKey(mount.name()) + "." + READ_ONLY, "on");
        }
        return keys;
    }

    /** Its value is on or off. */
    public static String sharedKey(String volume) {
        return switchKey(volume) + "." + SHARED;
    }

    public static String sizeKey(String volume) {
        return switchKey(volume) + "." + SIZE;
    }

    public static String pathKey(String volume) {
        return switchKey(volume) + "." + PATH;
    }

    /** Its value is on or off. */
    public static String switchKey(String volume) {
        return VOLUMES + "." + volume;
    }

    /** As a key takes it, in the largest unit that needs no fraction. */
    public static String exactSize(long bytes) {
        int unit = Math.min(UNITS.size() - 1, Long.numberOfTrailingZeros(bytes) / BITS_PER_UNIT);
        return (bytes >> (unit * BITS_PER_UNIT)) + UNITS.get(unit);
    }

    /** What {@code diff} shows. */
    static Map<String, String> values(String key, List<VolumeMount> mounts) {
        Map<String, String> values = new HashMap<>();
        mounts.forEach(mount -> values.putAll(keysOf(mount)));
        return values;
    }

    /** Adds those that the role's image has as {@code VOLUME} to the volumes that it names. */
    static List<VolumeMount> withDeclared(RoleDraft role, List<VolumeMount> named) {
        if (role.options().hasImage() && !role.is(RoleKind.JOB)) {
            return ImageVolumes.added(named, role.entries(VOLUMES), declared(role), role.options().image());
        }
        for (VolumeMount mount : named) {
            obstacle(role.spec().kind(), role.options(), mount.shared()).ifPresent(problem -> {
                throw role.wrong(VOLUMES, problem);
            });
        }
        return named;
    }

    private static List<String> declared(RoleDraft role) {
        return role.image().map(ImageLock.Entry::volumes).orElse(List.of());
    }

    /** Says why such a role cannot have such a volume, and what to do. */
    public static Optional<String> obstacle(RoleKind kind, RoleOptions options, boolean shared) {
        if (options.web().servesSite()) {
            return Optional.of("a static site writes no files, so it cannot have a volume; put the files into its package");
        }
        if (!options.isProgram()) {
            return Optional.of("a class cannot have a volume; keep its data in blobs, tables or a database, "
                    + "or run it as a program with 'command'");
        }
        if (kind == RoleKind.JOB && !shared) {
            return Optional.of("a job has no volume of its own; give it to a role with instances, and the job volumes-of = ROLE,"
                    + " or make the volume shared");
        }
        return options.sizing().scale().max() <= 1 ? Optional.empty()
                : Optional.of((shared ? FIXED_GROUP : "instances share no volume") + ", so a scale rule "
                + "must not add any; set scale.max = 1, or replace the rule by a fixed count");
    }

    /** Gives jobs the volumes that they use. The roles have their positions in {@code before-update} already. */
    static List<RoleManifest> withOwners(SettingsReader top, List<RoleManifest> roles) {
        List<RoleManifest> owners =
                roles.stream().filter(role -> role.kind() != RoleKind.JOB && role.options().volumes().hasMounts()).toList();
        return roles.stream().map(role -> owner(top.under("roles." + role.name()), role, owners)
                .map(owner -> role.withOptions(role.options().withVolumes(owner.options().volumes().ownedBy(owner.name(), 0))))
                .orElse(role)).toList();
    }

    private static Optional<RoleManifest> owner(SettingsReader keys, RoleManifest job, List<RoleManifest> owners) {
        boolean program = job.options().isProgram();
        if (job.options().volumes().hasMounts()) {
            if (keys.has(VOLUMES_OF) && !keys.stringOrEmpty(VOLUMES_OF).isEmpty()) {
                throw keys.wrong(VOLUMES_OF, "cannot stand beside 'volumes'; keep only one of them");
            }
            return Optional.empty();
        }
        if (!keys.has(VOLUMES_OF)) {
            // The volume of an image is mostly that of a server, which a migration needs running.
            List<RoleManifest> folders = owners.stream().filter(owner -> !owner.options().hasOwnImage())
                    .filter(owner -> owner.options().hasImage() == job.options().hasImage()).toList();
            return program && !job.options().hasOwnImage() && job.options().beforeUpdate() > 0 && !folders.isEmpty()
                    ? Optional.of(defaultOwner(keys, job, folders)) : Optional.empty();
        }
        String named = keys.stringOrEmpty(VOLUMES_OF);
        if (named.isEmpty()) {
            return Optional.empty();
        }
        if (!program) {
            throw keys.wrong(VOLUMES_OF, "a class cannot use a volume; run the job as a program with 'command'");
        }
        boolean image = job.options().hasImage();
        if (owners.stream().anyMatch(owner -> owner.name().equals(named) && owner.options().hasImage() != image)) {
            throw keys.wrong(VOLUMES_OF, "the files of an image have other owners than those of a program; give an 'image' to"
                    + " both the job and '" + named + "', or to neither");
        }
        return Optional.of(owners.stream().filter(owner -> owner.name().equals(named)).findAny().orElseThrow(() ->
                keys.wrong(VOLUMES_OF, "'" + named + "' is no role with volumes; "
                        + (owners.isEmpty() ? "give it one" : "name one of " + names(owners)) + ", or write \"\" for none")));
    }

    private static RoleManifest defaultOwner(SettingsReader keys, RoleManifest job, List<RoleManifest> owners) {
        List<RoleManifest> likely = owners.stream().filter(owner -> owners.size() == 1 || owner.kind() == RoleKind.WEB).toList();
        if (likely.size() != 1) {
            throw keys.wrong(VOLUMES_OF, "is needed, because the job runs before updates and several roles have volumes ("
                    + names(owners) + "); name one, as in --key " + job.name() + ".volumes-of=" + owners.getFirst().name()
                    + ", or write \"\" for none");
        }
        return likely.getFirst();
    }

    private static String names(List<RoleManifest> roles) {
        return roles.stream().map(RoleManifest::name).collect(Collectors.joining(", "));
    }

    static List<VolumeMount> mounts(RoleDraft role, String key) throws InvalidPackageException {
        RoleOptions options = role.options();
        if (!(role.keys().get(key) instanceof ConfigObject block)) {
            throw role.wrong(VOLUMES, "must give each volume a name, as in " + EXAMPLE);
        }
        List<VolumeMount> mounts = new ArrayList<>();
        for (String name : new TreeSet<>(block.keySet())) {
            mount(role, name, block.get(name)).ifPresent(mounts::add);
        }
        if (mounts.size() > PackageLimits.MAX_VOLUMES_PER_ROLE) {
            throw role.wrong(VOLUMES, "can have at most " + PackageLimits.MAX_VOLUMES_PER_ROLE + " entries, not " + mounts.size()
                    + "; use one volume for a directory that has several of them");
        }
        for (VolumeMount one : mounts) {
            mounts.stream().filter(other -> !other.equals(one) && overlap(one, other, options)).findFirst().ifPresent(other -> {
                throw role.wrong(VOLUMES, "'" + one.name() + "' at " + one.path() + " and '" + other.name() + "' at "
                        + other.path() + " overlap; keep only one of them");
            });
        }
        return withDeclared(role, mounts);
    }

    /** Whether they have the same path, or one lies in the other. Those of an image may lie in each other. */
    public static boolean overlap(VolumeMount one, VolumeMount other, RoleOptions role) {
        return role.hasImage() ? one.path().equals(other.path())
                : VolumePaths.contains(one.path(), other.path()) || VolumePaths.contains(other.path(), one.path());
    }

    /** Empty for {@code off}, with which a deployment takes back a volume of its package. */
    private static Optional<VolumeMount> mount(RoleDraft role, String name, ConfigValue value) throws InvalidPackageException {
        if (!name.matches(ServiceConf.NAME_REGEX)) {
            throw role.wrong(VOLUMES, "the name of a volume must have 1 to 63 characters: a-z, 0-9 and inner hyphens, not '"
                    + name + "'; its directory goes into 'path', as in " + EXAMPLE);
        }
        SettingsReader block = role.under(VOLUMES);
        if (value instanceof ConfigObject keys) {
            role.refuseUnknownKeys(switchKey(name), keys, switchKey("NAME"));
        } else if (OFF.contains(String.valueOf(value.unwrapped()))) {
            return Optional.empty();
        } else if (!ON.contains(String.valueOf(value.unwrapped()))) {
            throw block.wrong(name, "must be on, off or a block with 'path' and 'size', as in " + EXAMPLE);
        }
        SettingsReader volume = block.under(name);
        long sizeBytes = volume.has(SIZE) ? SIZE_BYTES.reader().read(role, sizeKey(name)) : PackageLimits.DEFAULT_VOLUME_BYTES;
        String path = role.options().hasOwnImage() ? ImageVolumes.path(volume, name, declared(role))
                : volume.has(PATH) ? VolumePaths.read(volume, PATH) : name;
        boolean inApplication = role.options().image().holdsApplication() && new VolumeMount(name, path, 0).isInPackage();
        return Optional.of(new VolumeMount(name, inApplication ? ApplicationLayer.DIRECTORY + "/" + path : path, sizeBytes,
                isOn(role, sharedKey(name), volume.has(SHARED)),
                isOn(role, switchKey(name) + "." + READ_ONLY, volume.has(READ_ONLY))));
    }

    private static boolean isOn(RoleDraft role, String key, boolean written) throws InvalidPackageException {
        return written && KeyType.FLAG.reader().read(role, key);
    }
}
