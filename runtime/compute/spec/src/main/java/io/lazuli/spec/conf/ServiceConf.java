package io.lazuli.spec.conf;

import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigUtil;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueFactory;
import com.typesafe.config.ConfigValueType;
import io.lazuli.kernel.SettingsException;
import io.lazuli.kernel.SettingsReader;
import io.lazuli.kernel.config.Spelling;
import io.lazuli.packing.PackingException;
import io.lazuli.packing.ServiceConfText;
import io.lazuli.packing.image.ImageLock;
import io.lazuli.role.Role;
import io.lazuli.spec.conf.InvalidPackageException.Code;
import io.lazuli.spec.role.Isolation;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.role.RoleManifest;
import io.lazuli.spec.role.RoleOptions;
import io.lazuli.spec.role.RoleSpec;
import io.lazuli.spec.role.WebOptions;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads the text of a package's {@code META-INF/lazuli/service.conf}. The text comes from a stranger: includes are
 * refused, the environment and system properties are not visible to it, unknown keys are errors.
 */
public final class ServiceConf {

    public static final String PATH = "META-INF/lazuli/service.conf";
    public static final String SERVICES_PATH = "META-INF/services/" + Role.class.getName();
    /** The command that builds the folder. A package that has it runs as any other. */
    static final String BUILD = "build";
    static final String NAME_REGEX = "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?";

    private static final Pattern ROLE_NAME = Pattern.compile(NAME_REGEX);
    private static final Set<String> TOP_KEYS = RoleKeyTable.ROWS.stream()
            .filter(key -> key.isAtTop() && !key.has(RoleKey.Trait.DERIVED)).map(RoleKey::name).collect(Collectors.toSet());
    /** The library quotes whole values in its messages. */
    private static final int MAX_MESSAGE_CHARS = 2_000;

    private ServiceConf() {}

    /**
     * What a role runs that names neither a class nor a command, in this order.
     *
     * @param onlyRoleClass the one that the package offers to the ServiceLoader
     * @param ownJar whether the package is an executable jar that offers no class
     * @param ownWar whether it is a WAR that offers no class and does not run itself
     */
    record DefaultCode(Optional<String> onlyRoleClass, boolean ownJar, boolean ownWar) {

        DefaultCode(Optional<String> onlyRoleClass, boolean ownJar) {
            this(onlyRoleClass, ownJar, false);
        }

        /** A web role of a WAR that names no code runs that WAR. */
        private ConfigValue appliedTo(ConfigValue role) {
            return ownWar && role instanceof ConfigObject keys && keys.containsKey("kind")
                    && "web".equalsIgnoreCase(String.valueOf(keys.get("kind").unwrapped()))
                    && Stream.of("class", "command", "image", WebConf.WAR, WebConf.SITE).noneMatch(keys::containsKey)
                    ? keys.withValue(WebConf.WAR, ConfigValueFactory.fromAnyRef(WebOptions.WHOLE_PACKAGE)) : role;
        }
    }

    static PackageManifest parse(String text, DefaultCode defaultCode) throws InvalidPackageException {
        return parse(text, defaultCode, Map.of());
    }

    /** @param keys set by hand, by role and then by key */
    static PackageManifest parse(String text, DefaultCode defaultCode, Map<String, Map<String, String>> keys)
            throws InvalidPackageException {
        try {
            ConfigObject root = ServiceConfText.parse(text, PATH);
            refuseClashes(text);
            PackageManifest packaged = manifest(root, defaultCode, Map.of());
            packaged.checkRoles(
                    keys.keySet().stream().filter(role -> !role.equals(RoleKeys.ALL_ROLES)).collect(Collectors.toSet()));
            PackageManifest manifest = keys.isEmpty() ? packaged : withKeys(root, defaultCode, keys);
            // A key that is set by hand does not change the heap of any role.
            return sharesHeap(packaged) ? manifest
                    : manifest.withRoles(manifest.roles().stream().map(ServiceConf::withOwnHeap).toList());
        } catch (ConfigException e) {
            throw invalid(oneLine(e.getMessage()));
        } catch (SettingsException e) {
            throw new InvalidPackageException(Code.OUT_OF_RANGE, PATH + ": " + oneLine(e.getMessage()));
        }
    }

    /** The package alone is valid, so the fault is one of the keys. They may be from an earlier command. */
    private static PackageManifest withKeys(ConfigObject root, DefaultCode defaultCode, Map<String, Map<String, String>> keys)
            throws InvalidPackageException {
        try {
            return manifest(RoleKeys.applied(root, keys), defaultCode, DatabaseConf.bindings(keys));
        } catch (SettingsException e) {
            throw new InvalidPackageException(Code.OUT_OF_RANGE, "a key that is set by hand does not fit the package: "
                    + oneLine(e.getMessage()).replaceFirst("roles\\.", "") + "; --unset-key ROLE.KEY takes an earlier one back");
        }
    }

    /** HOCON merges objects of the same name without a word, so the text itself is asked. */
    private static void refuseClashes(String text) throws InvalidPackageException {
        Set<String> seen = new HashSet<>();
        for (List<String> block : ConfBlocks.paths(text)) {
            if (block.size() == 2 && block.getFirst().equals("roles") && !seen.add(block.getLast())) {
                throw new InvalidPackageException(Code.ROLE_NAME_CLASH, PATH + ": role '" + block.getLast()
                        + "' is defined more than once; give each role one name and one block");
            }
        }
    }

    private static PackageManifest manifest(ConfigObject root, DefaultCode defaultCode, Map<String, String> bindings)
            throws InvalidPackageException {
        refuseUnknownKeys(root.withoutKey(ImageLock.KEY).withoutKey(MountedFiles.DIGESTS), TOP_KEYS, "at its top");
        if (root.containsKey(BUILD) && root.get(BUILD).valueType() != ConfigValueType.STRING) {
            throw invalid("'build' must be one line for a shell, as in build = \"make\"");
        }
        ConfigValue roles = root.get("roles");
        if (roles != null && roles.valueType() != ConfigValueType.OBJECT) {
            throw invalid("'roles' must be an object with one object per role");
        }
        if (roles == null || ((ConfigObject) roles).isEmpty()) {
            throw new InvalidPackageException(Code.NO_ROLES, PATH + " defines no roles; add one under 'roles'"
                    + (root.containsKey(DatabaseConf.KEY) ? ", or deploy without this file and with --key databases=NAME" : ""));
        }
        ConfigObject byName = (ConfigObject) roles;
        if (byName.size() > PackageLimits.MAX_ROLES) {
            throw new InvalidPackageException(Code.OUT_OF_RANGE, "a package can have at most " + PackageLimits.MAX_ROLES
                    + " roles, not " + byName.size());
        }
        SettingsReader top = new SettingsReader(root.toConfig());
        ImageLock lock = lock(root);
        RoleDraft.Context context = new RoleDraft.Context(top, lock, defaultCode);
        List<RoleManifest> manifests = new ArrayList<>();
        for (Map.Entry<String, ConfigValue> entry : new TreeMap<>(byName).entrySet()) {
            manifests.add(role(entry.getKey(), defaultCode.appliedTo(entry.getValue()), context));
        }
        ImageConf.checkAliases(top, manifests);
        NetworkConf.checkPublicPorts(top, manifests);
        EndpointConf.checkNames(top, manifests);
        List<RoleManifest> linked = VolumeConf.withOwners(top,
                DependencyConf.withAwaitedJobs(top, JobConf.withMigrations(top, SharedVolumeConf.unified(top, manifests))));
        DependencyConf.checkOwners(top, linked);
        TmpfsConf.checkPaths(top, linked);
        return new PackageManifest(DatabaseConf.added(top, bindings, FirstContents.givenToAllUsers(top, linked)), name(root),
                ImageVolumes.declared(linked, lock), ImageVolumes.names(linked, byName));
    }

    private static ImageLock lock(ConfigObject root) throws InvalidPackageException {
        try {
            return ImageLock.read(root);
        } catch (PackingException e) {
            throw invalid(oneLine(e.getMessage()));
        }
    }

    private static boolean sharesHeap(PackageManifest manifest) {
        return manifest.roles().stream().allMatch(
                role -> !role.kind().overlaps() && role.kind() != RoleKind.JOB && role.options().equals(RoleOptions.NONE));
    }

    private static String name(ConfigObject root) throws InvalidPackageException {
        String name = root.containsKey("name") ? scalar(root, "name") : "";
        if (root.containsKey("name") && !ROLE_NAME.matcher(name).matches()) {
            throw invalid("'name' must have 1 to 63 characters: a-z, 0-9 and hyphens, none at its start or end, not '" + name + "'");
        }
        return name;
    }

    private static RoleManifest withOwnHeap(RoleManifest role) {
        return role.withOptions(role.options().withOwnHeap());
    }

    private static RoleManifest role(String name, ConfigValue value, RoleDraft.Context context) throws InvalidPackageException {
        if (!ROLE_NAME.matcher(name).matches()) {
            throw invalid("the name of a role must have 1 to 63 characters: a-z, 0-9 and hyphens, none at its start or end, not '" + name + "'");
        }
        if (!(value instanceof ConfigObject object)) {
            throw invalid("role '" + name + "' must be an object");
        }
        if (object.containsKey(JobConf.BEFORE_UPDATE)) {
            throw invalid("'before-update' belongs at the top, beside 'roles', and lists the names of jobs");
        }
        if (object.containsKey(DatabaseConf.KEY)) {
            throw invalid("'databases' belongs at the top, beside 'roles', and applies to all roles");
        }
        if (object.containsKey(BUILD)) {
            throw invalid("'build' belongs at the top, beside 'roles', and builds the whole folder");
        }
        refuseUnknownKeys(object, RoleKeyTable.namesIn(""), "in role '" + name + "'");
        for (String block : new TreeSet<>(object.keySet())) {
            if (RoleKeyTable.named(block).orElseThrow().isBlock()) {
                checkBlock(object.get(block), RoleKeyTable.namesIn(block), "'" + block + "' of role '" + name + "'");
            }
        }
        RoleDraft role = new RoleDraft(name, object, context);
        for (RoleKey<?> key : RoleKeyTable.ROWS) {
            key.readInto(role);
        }
        SizingConf.check(role);
        RoleSpec spec = role.spec();
        boolean hasHeap = spec.isolation() == Isolation.SERVICE || RoleConf.runsJava(role);
        int memoryMib = HeapConf.fitted(role, spec.memoryMib(), hasHeap ? spec.options().sizing().resources().memoryMib() : 0);
        return new RoleManifest(name, spec.kind(), spec.roleClass(), spec.instances(), spec.isolation(), memoryMib,
                spec.stopTimeoutMillis(), spec.settings(),
                Set.copyOf(role.has("required-settings") ? role.strings("required-settings") : List.of()),
                IdentityConf.withoutIdleSignIn(spec.options()));
    }

    private static void checkBlock(ConfigValue block, Set<String> known, String subject) throws InvalidPackageException {
        if (!(block instanceof ConfigObject keys)) {
            throw invalid(subject + " must be an object with some of " + String.join(", ", known));
        }
        refuseUnknownKeys(keys, known, "in " + subject);
    }

    static String scalar(ConfigObject object, String key) {
        return object.toConfig().getString(ConfigUtil.quoteString(key));
    }

    private static void refuseUnknownKeys(ConfigObject object, Set<String> known, String where) throws InvalidPackageException {
        TreeSet<String> unknown = new TreeSet<>(object.keySet());
        unknown.removeAll(known);
        if (!unknown.isEmpty()) {
            Optional<String> meant = Spelling.nearest(unknown.first(), known);
            throw invalid("unknown key '" + unknown.first() + "' " + where
                    + (meant.isPresent() ? Spelling.hint(meant) : "; known are " + String.join(", ", new TreeSet<>(known))));
        }
    }

    static InvalidPackageException invalid(String message) {
        return new InvalidPackageException(Code.INVALID_SERVICE_CONF, message.startsWith(PATH) ? message : PATH + ": " + message);
    }

    private static String oneLine(String message) {
        return message == null ? "cannot be read"
                : message.substring(0, Math.min(message.length(), MAX_MESSAGE_CHARS)).replaceAll("\\s+", " ");
    }
}
