package io.lazuli.spec.conf;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigUtil;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueFactory;
import com.typesafe.config.ConfigValueType;
import io.lazuli.kernel.SettingsException;
import io.lazuli.kernel.SettingsReader;
import io.lazuli.packing.PackingException;
import io.lazuli.packing.ServiceConfText;
import io.lazuli.packing.image.ImageLock;
import io.lazuli.role.Role;
import io.lazuli.spec.conf.InvalidPackageException.Code;
import io.lazuli.spec.role.ImageOptions;
import io.lazuli.spec.role.Isolation;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.role.RoleManifest;
import io.lazuli.spec.role.RoleOptions;
import io.lazuli.spec.role.WebOptions;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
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

    /** Stored with each deployment of a static site. */
    private static final String STATIC_SITE_CLASS = "io.lazuli.host.site.StaticSite";
    private static final Pattern ROLE_NAME = Pattern.compile(NAME_REGEX);
    public static final Set<String> ROLE_KEYS = Stream.of(
            WebConf.KEYS, IdentityConf.KEYS, NetworkConf.KEYS, VolumeConf.KEYS, ImageConf.KEYS, DependencyConf.KEYS,
            GatewayConf.KEYS, List.of(
            "class", "kind", "instances", "isolation", "memory", "stop-timeout", "settings", "required-settings",
            "command", "health", "start-timeout", "heartbeat", "routes", "max-unavailable",
            "schedule", "time-zone", "retries", "overlap", "timeout",
            "queue", "concurrency", "max-attempts", "encoding", "retry-delay", "visibility-timeout", QueueConf.BLOBS,
            "http", "state", "idle-timeout", "max-live", "writes", WorkflowConf.HOLD_ON_EXCEPTION,
            SizingConf.SCALE, SizingConf.RESOURCES, SizingConf.REBALANCE))
            .flatMap(List::stream).collect(Collectors.toUnmodifiableSet());
    private static final Config DEFAULTS = ConfigFactory.parseMap(Map.of(
            "instances", 1, "stop-timeout", PackageLimits.DEFAULT_STOP_TIMEOUT_MILLIS + " ms", "required-settings", List.of()));
    /** The library quotes whole values in its messages. */
    private static final int MAX_MESSAGE_CHARS = 2_000;
    private static final long MIB = 1L << 20;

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
                    && Stream.of("class", "command", ImageConf.IMAGE, WebConf.WAR, WebConf.SITE).noneMatch(keys::containsKey)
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
        refuseUnknownKeys(root.withoutKey(ImageLock.KEY).withoutKey(MountedFiles.DIGESTS),
                Set.of("name", "roles", BUILD, JobConf.BEFORE_UPDATE, DatabaseConf.KEY), "at its top");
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
        List<RoleManifest> manifests = new ArrayList<>();
        for (Map.Entry<String, ConfigValue> entry : new TreeMap<>(byName).entrySet()) {
            manifests.add(role(entry.getKey(), defaultCode.appliedTo(entry.getValue()), defaultCode, lock, top));
        }
        ImageConf.checkAliases(top, manifests);
        NetworkConf.checkPublicPorts(top, manifests);
        List<RoleManifest> linked =
                VolumeConf.withOwners(top, DependencyConf.withAwaitedJobs(top, JobConf.withMigrations(top, manifests)));
        DependencyConf.checkOwners(top, linked);
        return new PackageManifest(DatabaseConf.added(top, bindings, linked), name(root),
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

    private static RoleManifest role(String name, ConfigValue value, DefaultCode defaultCode, ImageLock lock, SettingsReader top)
            throws InvalidPackageException {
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
        refuseUnknownKeys(object, ROLE_KEYS, "in role '" + name + "'");
        for (String block : new TreeSet<>(SizingConf.BLOCKS.keySet())) {
            if (object.get(block) instanceof ConfigObject keys) {
                refuseUnknownKeys(keys, SizingConf.BLOCKS.get(block), "in '" + block + "' of role '" + name + "'");
            } else if (object.containsKey(block)) {
                throw invalid("'" + block + "' of role '" + name + "' must be an object with some of "
                        + String.join(", ", new TreeSet<>(SizingConf.BLOCKS.get(block))));
            }
        }
        SettingsReader reader = new SettingsReader(object.toConfig().withFallback(DEFAULTS).atPath("roles." + name))
                .under("roles." + name);
        RoleKind kind = RoleKind.valueOf(
                reader.oneOf("kind", "worker", "actor", "web", "job", "queue", "entity", "workflow").toUpperCase(Locale.ROOT));
        Optional<ImageLock.Entry> image = ImageConf.locked(reader, kind, lock);
        List<String> command =
                image.isPresent() ? ImageConf.words(reader, ImageConf.COMMAND) : command(reader, kind, defaultCode);
        boolean program = image.isPresent() || !command.isEmpty();
        boolean java = ProgramCommand.isJava(command)
                && (image.isEmpty() || reader.string(ImageConf.IMAGE).startsWith(ImageOptions.BUILT_IN));
        String roleClass = program ? "" : roleClass(name, reader, defaultCode);
        if (kind == RoleKind.JOB && object.containsKey("instances")) {
            throw reader.wrong("instances", "a job has runs and no instances; remove this key");
        }
        long instances = kind == RoleKind.JOB ? 0 : reader.longIn("instances", Integer.MIN_VALUE, Integer.MAX_VALUE);
        PackageManifest.checkInstances(name, instances);
        long stopTimeoutMillis = reader.millisIn("stop-timeout", 0, PackageLimits.MAX_STOP_TIMEOUT_MILLIS);
        Map<String, String> settings = settings(name, object.get("settings"));
        RoleSettings.check(name, settings, image.isPresent());
        Set<String> required = new HashSet<>(reader.strings("required-settings"));
        for (String setting : required) {
            RoleSettings.checkName(name, setting, image.isPresent());
        }
        Isolation isolation = isolation(reader, program);
        int memoryMib = memoryMib(reader, java);
        RoleOptions options = EntityConf
                .added(RoleConf.options(reader, kind, command).withQueue(QueueConf.options(reader, kind, name)), reader, kind, name)
                .withMaxSteps(WorkflowConf.maxSteps(reader, kind))
                .withHoldOnException(WorkflowConf.holdsOnException(reader, kind));
        options = options.withNetwork(NetworkConf.options(object, reader, kind, options.servesHttp(kind)));
        options = SizingConf.added(GatewayConf.added(options, reader, kind, program), reader, kind)
                .withIdentity(IdentityConf.options(reader, options.servesHttp(kind), isolation));
        options = options.withImage(DependencyConf.added(
                image.map(locked -> ImageConf.options(object, reader, kind, locked, top)).orElse(ImageOptions.NONE), reader));
        options = options.withVolumes(
                VolumeConf.options(object, reader, kind, options, image.map(ImageLock.Entry::volumes).orElse(List.of())));
        if (isolation == Isolation.SERVICE || java) {
            memoryMib = HeapConf.fitted(reader, memoryMib, options.sizing().resources().memoryMib());
        }
        if (isolation == Isolation.NODE && options.sizing().scale().cpuPercent() > 0) {
            throw reader.wrong(SizingConf.SCALE, "cannot follow the CPU with isolation = node, where that is not measured");
        }
        return new RoleManifest(
                name, kind, roleClass, (int) instances, isolation, memoryMib, stopTimeoutMillis, settings, required, options);
    }

    /** Empty if the role is a class. */
    private static List<String> command(SettingsReader reader, RoleKind kind, DefaultCode defaultCode) {
        boolean needsClass = Set.of(RoleKind.ACTOR, RoleKind.QUEUE, RoleKind.ENTITY, RoleKind.WORKFLOW).contains(kind);
        if (reader.has(WebConf.WAR)) {
            return ProgramCommand.SERVLET_CONTAINER;
        }
        if (!reader.has("command")) {
            return defaultCode.ownJar() && !reader.has("class") && !reader.has(WebConf.SITE) && !needsClass
                    ? ProgramCommand.OWN_JAR : List.of();
        }
        if (reader.has("class")) {
            throw reader.wrong("command", "a role is either a 'class' or a 'command'; remove one of them");
        }
        if (needsClass) {
            throw reader.wrong("command", "a program has kind = web, worker or job; an actor needs a 'class', as does a queue role, an entity or a workflow");
        }
        return ProgramCommand.read(reader);
    }

    private static String roleClass(String name, SettingsReader reader, DefaultCode defaultCode) throws InvalidPackageException {
        if (reader.has(WebConf.SITE)) {
            return STATIC_SITE_CLASS;
        }
        return reader.has("class") ? reader.string("class") : defaultCode.onlyRoleClass().orElseThrow(() -> invalid(
                "role '" + name + "' needs a 'class' or a 'command', because the package does not name exactly one class in "
                        + SERVICES_PATH));
    }

    private static Isolation isolation(SettingsReader reader, boolean program) {
        if (!reader.has("isolation")) {
            return program ? Isolation.PROCESS : Isolation.SERVICE;
        }
        Isolation isolation = Isolation.valueOf(reader.oneOf("isolation", "service", "node", "process").toUpperCase(Locale.ROOT));
        if (program != (isolation == Isolation.PROCESS)) {
            throw reader.wrong("isolation", program
                    ? "a program always is a process of its own; remove this key"
                    : "'process' is for a 'command'; a class has 'service' or 'node'");
        }
        return isolation;
    }

    private static int memoryMib(SettingsReader reader, boolean java) {
        if (!reader.has("memory")) {
            return java ? PackageLimits.DEFAULT_JAVA_PROGRAM_MEMORY_MIB : PackageLimits.DEFAULT_MEMORY_MIB;
        }
        return (int) (reader.bytesIn("memory", PackageLimits.MIN_MEMORY_MIB * MIB, PackageLimits.MAX_MEMORY_MIB * MIB) / MIB);
    }

    private static Map<String, String> settings(String role, ConfigValue value) throws InvalidPackageException {
        Map<String, String> settings = new TreeMap<>();
        if (value == null) {
            return settings;
        }
        if (!(value instanceof ConfigObject object)) {
            throw invalid("'settings' of role '" + role + "' must be an object");
        }
        for (Map.Entry<String, ConfigValue> setting : object.entrySet()) {
            switch (setting.getValue().valueType()) {
                case STRING, NUMBER, BOOLEAN -> settings.put(setting.getKey(), scalar(object, setting.getKey()));
                case OBJECT, LIST, NULL -> throw new InvalidPackageException(Code.INVALID_SETTING, "setting '" + setting.getKey()
                        + "' of role '" + role + "' must be a string, a number or true or false; a name with dots needs quotes");
            }
        }
        return settings;
    }

    private static String scalar(ConfigObject object, String key) {
        return object.toConfig().getString(ConfigUtil.quoteString(key));
    }

    private static void refuseUnknownKeys(ConfigObject object, Set<String> known, String where) throws InvalidPackageException {
        TreeSet<String> unknown = new TreeSet<>(object.keySet());
        unknown.removeAll(known);
        if (!unknown.isEmpty()) {
            throw invalid("unknown key '" + unknown.first() + "' " + where + "; known are " + String.join(", ", new TreeSet<>(known)));
        }
    }

    private static InvalidPackageException invalid(String message) {
        return new InvalidPackageException(Code.INVALID_SERVICE_CONF, message.startsWith(PATH) ? message : PATH + ": " + message);
    }

    private static String oneLine(String message) {
        return message == null ? "cannot be read"
                : message.substring(0, Math.min(message.length(), MAX_MESSAGE_CHARS)).replaceAll("\\s+", " ");
    }
}
