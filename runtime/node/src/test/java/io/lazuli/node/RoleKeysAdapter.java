package io.lazuli.node;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigValue;
import io.lazuli.fabric.api.FabricException;
import io.lazuli.fabric.api.FabricSettings;
import io.lazuli.fabric.api.HistoryEntry;
import io.lazuli.fabric.api.Overrides;
import io.lazuli.fabric.api.UpdateService.Difference;
import io.lazuli.fabric.backup.DeploymentJson;
import io.lazuli.fabric.deployment.DeploymentEvent;
import io.lazuli.fabric.deployment.DesiredCopy;
import io.lazuli.fabric.deployment.Version;
import io.lazuli.fabric.deployment.VersionSpec;
import io.lazuli.fabric.durable.FabricDurableSerializer;
import io.lazuli.fabric.packages.StoredPackages;
import io.lazuli.host.code.CodePlace;
import io.lazuli.host.code.CodeSpec;
import io.lazuli.host.link.LinkAddress;
import io.lazuli.host.packages.RoleJars;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.wire.WireRegistry;
import io.lazuli.packing.PackedZip;
import io.lazuli.spec.conf.InvalidPackageException;
import io.lazuli.spec.conf.PackageDescription;
import io.lazuli.spec.conf.PackageManifest;
import io.lazuli.spec.conf.RoleKeyTable;
import io.lazuli.spec.conf.RoleKeys;
import io.lazuli.spec.conf.RoleQuantities;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.role.ImageOptions;
import io.lazuli.spec.role.Isolation;
import io.lazuli.spec.role.RoleOptions;
import io.lazuli.spec.role.RoleSpec;
import io.lazuli.storage.partition.blob.BlobService;
import io.lazuli.storage.store.RowStore;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.lang.reflect.RecordComponent;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * Has all calls of {@link RoleKeysGoldenTest} into the product. What it returns depends neither on the names of packages nor on
 * {@code toString} of a record. It finds classes that are not public by their simple names. One thread uses it.
 */
final class RoleKeysAdapter implements AutoCloseable {

    static final int FIRST_LEVEL = FormatLevel.FIRST;

    private static final String DEPLOYMENT = "shop";
    private static final String DIGEST = "d1";
    /** A component that is added later is not part of the pinned form, since older nodes skip it. */
    private static final Map<Class<?>, Integer> PINNED_COMPONENTS = Map.of(RoleOptions.class, 20, ImageOptions.class, 12);
    private static final ObjectMapper JSON = new ObjectMapper();

    /** The product has refused the input. The message begins with the code. */
    static final class Refusal extends Exception {
        Refusal(String message) {
            super(message, null, false, false);
        }
    }

    /** The package has passed the gates of the format levels, and has reached the storage. */
    private static final class Passed extends RuntimeException {}

    /**
     * @param code what a role runs that names none ({@code class}, {@code jar} or {@code war}), or the rules of a packed
     *     folder ({@code PLAIN} or {@code HEROKU}), or empty
     */
    record Source(String serviceConf, String code) {

        private PackageDescription description() {
            return new PackageDescription(serviceConf, Optional.of("a.Offered").filter(any -> code.equals("class")),
                    code.equals("jar"), code.equals("war"));
        }
    }

    /** @param level the format level that the deployment waits for, and the words by which a refusal names the reason */
    record Deployed(PackageManifest manifest, VersionSpec spec, String level) {}

    private final List<String> classNames =
            Layer.COMPUTE.modules().stream().flatMap(module -> module.classNames().stream()).toList();
    private final Map<String, Class<?>> classes = new HashMap<>();
    private final Map<List<Object>, Method> methods = new HashMap<>();
    private final Map<Class<?>, RecordComponent[]> components = new HashMap<>();
    private final Map<Class<?>, Integer> wireNumbers = new HashMap<>();
    private final FabricSettings settings = FabricSettings.of(ConfigFactory
            .parseString("lazuli.fabric.max-instances-per-role = 1000").withFallback(ConfigFactory.defaultReference()));
    private final FabricDurableSerializer journal = new FabricDurableSerializer();
    private final Object wireCodec;
    private final Map<Object, String> wireValues = new HashMap<>();
    private final Map<String, Path> archives = new HashMap<>();
    private final StoredPackages packages;
    private int cloudLevel;

    RoleKeysAdapter(Path directory) throws Exception {
        WireRegistry registry = WireRegistry.load(getClass().getClassLoader());
        registry.types().forEach((number, type) -> wireNumbers.put(type, number));
        wireCodec = create(Class.forName(WireRegistry.class.getPackageName() + ".WireCodec"), registry, null);
        archives.put("", archive(directory.resolve("package.jar"), ""));
        for (Map.Entry<?, ?> mark : ((Map<?, ?>) constant(PackedZip.class, "MARKS")).entrySet()) {
            archives.put(mark.getKey().toString(), archive(directory.resolve(mark.getKey() + ".zip"), (String) mark.getValue()));
        }
        packages = new StoredPackages(storage(RowStore.class), storage(BlobService.class), directory, () -> cloudLevel);
    }

    /** The keys of a role, without those within blocks. */
    Set<String> roleKeys() {
        return RoleKeyTable.namesIn("");
    }

    List<String> settableKeys() {
        return RoleKeys.SETTABLE;
    }

    /** @param byHand by their stored names, such as {@code app.keys.timeout} and {@code app.memory} */
    Deployed deploy(Source source, Map<String, String> byHand) throws Exception {
        Overrides overrides = new Overrides(byHand, true);
        try {
            RoleKeys.checkNew(overrides.keys(), Map.of());
            PackageManifest manifest = source.description().manifest(overrides.keys());
            Object checked = call(type("DeployablePackage"), "of", DEPLOYMENT, DIGEST, manifest, overrides, settings);
            return new Deployed(manifest, (VersionSpec) call(checked, "spec"),
                    call(checked, "formatLevel") + " (" + call(checked, "feature") + ")");
        } catch (InvalidPackageException e) {
            throw new Refusal(e.code() + " " + e.getMessage());
        } catch (FabricException e) {
            throw new Refusal("at deploy " + e.code() + " " + e.getMessage());
        }
    }

    /** Tells why a cloud at that format level does not store the package. */
    Optional<String> uploadRefusal(Source source, int level) throws Exception {
        cloudLevel = level;
        try {
            call(packages, "write", DIGEST, archives.getOrDefault(source.code(), archives.get("")), source.description());
            throw new AssertionError("the package was neither refused nor stored");
        } catch (Passed e) {
            return Optional.empty();
        } catch (InvalidPackageException e) {
            return Optional.of(e.code() + " " + e.getMessage());
        }
    }

    List<String> warnings(Source source) {
        return RoleQuantities.of(source.serviceConf()).warnings();
    }

    /** The management API refuses a key that is set by hand if there is such a doubt. */
    Optional<String> doubt(String key, String value) {
        return RoleQuantities.doubt(key, value);
    }

    /** What only the manifest has. */
    JsonNode manifestOnly(Deployed deployed) {
        PackageManifest manifest = deployed.manifest();
        ObjectNode json = JSON.createObjectNode().put("name", manifest.name());
        json.set("imageVolumes", JSON.valueToTree(new TreeMap<>(manifest.imageVolumes())));
        json.set("volumeNames", JSON.valueToTree(new TreeMap<>(manifest.volumeNames())));
        json.set("required", JSON.valueToTree(
                manifest.roles().stream().flatMap(role -> role.requiredSettings().stream()).sorted().toList()));
        return json;
    }

    /** @param byHand whether to name the keys that count as set by hand, in the place of the changes */
    List<String> diff(Deployed from, Deployed to, boolean byHand) throws Exception {
        return ((List<?>) call(type("RoleValues"), "differences", from.spec(), to.spec())).stream().map(Difference.class::cast)
                .filter(one -> byHand ? one.overridden() : !one.before().equals(one.after()))
                .map(one -> byHand ? one.key() : one.key() + ": " + one.before().orElse("-") + " > " + one.after().orElse("-"))
                .toList();
    }

    /** The roles whose instances an update replaces. */
    Set<String> restarted(Deployed from, Deployed to, boolean otherPackage) throws Exception {
        VersionSpec next = new VersionSpec(otherPackage ? "d2" : DIGEST, to.spec().roles(), to.spec().overrides());
        return new TreeSet<>(((Version) call(version(from), "successor", 2, next, false, 7L)).generations().keySet());
    }

    /** The exact text of the journal's event. It must read back equal. */
    String stored(Deployed deployed) {
        return stored(deployed.spec().roles(), deployed.spec().overrides());
    }

    private String stored(List<RoleSpec> roles, Overrides overrides) {
        Object event = new DeploymentEvent.Deployed("request", DIGEST, roles, 0, overrides);
        byte[] bytes = journal.toBinary(event);
        requireEqual("the journal", event, journal.fromBinary(bytes, journal.manifest(event)));
        return new String(bytes, StandardCharsets.UTF_8);
    }

    /** A backup has the package and the values that were set by hand, and no roles. */
    JsonNode backup(Deployed deployed) throws Exception {
        ObjectNode json = JSON.createObjectNode();
        call(DeploymentJson.class, "write", json, JSON.createObjectNode(), new HistoryEntry(1, HistoryEntry.Cause.values()[0],
                DIGEST, deployed.spec().overrides(), List.of(), 0, HistoryEntry.Outcome.SUCCEEDED, ""));
        return json.get("values");
    }

    /** What travels between nodes: the manifest, the roles, and the first instance of each role. */
    List<Object> messages(Deployed deployed) throws Exception {
        List<Object> messages = new ArrayList<>(List.of(deployed.manifest()));
        messages.addAll(deployed.spec().roles());
        List<RoleSpec> single = deployed.spec().roles().stream().map(role -> role.withInstances(1)).toList();
        Version version = new Version(1, DIGEST, single, Overrides.NONE, 1, Map.of(), Map.of());
        ((List<?>) call(version, "copies", DEPLOYMENT)).forEach(copy -> messages.add(((DesiredCopy) copy).spec()));
        return messages;
    }

    String toWire(Object message) throws Exception {
        ByteBuffer written = (ByteBuffer) call(wireCodec, "write", message);
        byte[] bytes = new byte[written.remaining()];
        written.get(bytes);
        return HexFormat.of().formatHex(bytes);
    }

    Object fromWire(String hex) throws Exception {
        byte[] bytes = HexFormat.of().parseHex(hex);
        return call(wireCodec, "read", bytes, 0, bytes.length);
    }

    /**
     * The numbers and positions of the messages' records, with the bytes of each value. The bytes of a whole message cannot be
     * compared, because each JVM orders maps and sets in its own way. The messages must read back equal.
     */
    String wireForm(Deployed deployed) throws Exception {
        List<Object> messages = messages(deployed);
        requireEqual("the wire", messages, fromWire(toWire(messages)));
        return wireFormOf(messages);
    }

    private String wireFormOf(Object value) throws Exception {
        List<String> parts = new ArrayList<>();
        switch (value) {
            case Record record -> {
                RecordComponent[] all = components.computeIfAbsent(record.getClass(), Class::getRecordComponents);
                for (int i = 0; i < PINNED_COMPONENTS.getOrDefault(record.getClass(), all.length); i++) {
                    parts.add(wireFormOf(all[i].getAccessor().invoke(record)));
                }
                return wireNumbers.get(record.getClass()) + parts.toString();
            }
            case Map<?, ?> map -> {
                for (Map.Entry<?, ?> entry : map.entrySet()) {
                    parts.add(wireFormOf(entry.getKey()) + "=" + wireFormOf(entry.getValue()));
                }
                return "map" + new TreeSet<>(parts);
            }
            case Collection<?> elements -> {
                for (Object element : elements) {
                    parts.add(wireFormOf(element));
                }
                return value instanceof Set ? "set" + new TreeSet<>(parts) : parts.toString();
            }
            default -> {
                if (!wireValues.containsKey(value)) {
                    wireValues.put(value, toWire(value));
                }
                return wireValues.get(value);
            }
        }
    }

    /** The line that starts the first role in a role host. A program has none. */
    Optional<String> hostLine(Deployed deployed) throws Exception {
        RoleSpec role = deployed.spec().roles().getFirst();
        CodeSpec code = new CodeSpec(new InstanceKey(DEPLOYMENT, role.name(), 0), 1, 1, role.kind(), role.roleClass(),
                role.settings(), role.stopTimeoutMillis(), 1, new RoleJars(Path.of("p.jar"), List.of()), role.options(),
                role.memoryMib(), new CodePlace("h", 1, Path.of("w"), URI.create("r"), new LinkAddress(1, "t", 1)));
        return role.isolation() == Isolation.PROCESS ? Optional.empty()
                : Optional.of((String) call(type("RoleHostLine"), "write", create(type("RoleHostMessage$StartCode"), code)));
    }

    /** The role that a role host reads from that line, in the stored form. */
    String arrived(String hostLine) throws Exception {
        CodeSpec code = (CodeSpec) call(((Optional<?>) call(type("RoleHostLine"), "read", hostLine)).orElseThrow(), "code");
        RoleOptions options = code.options();
        for (Map.Entry<String, ConfigValue> value : code.codeOptions().entrySet()) {
            options = options.with(value.getKey(), value.getValue().unwrapped());
        }
        return stored(List.of(new RoleSpec(code.key().role(), code.kind(), code.roleClass(), Isolation.SERVICE, code.memoryMib(),
                code.stopTimeoutMillis(), code.settings(), 1, options)), Overrides.NONE);
    }

    @Override
    public void close() {
        packages.close();
    }

    private static Path archive(Path file, String comment) throws IOException {
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(file))) {
            zip.setComment(comment);
            zip.putNextEntry(new ZipEntry("empty"));
        }
        return file;
    }

    private static Object constant(Class<?> type, String name) throws ReflectiveOperationException {
        Field field = type.getDeclaredField(name);
        field.setAccessible(true);
        return field.get(null);
    }

    private static Version version(Deployed deployed) {
        return new Version(1, DIGEST, deployed.spec().roles(), deployed.spec().overrides(), 1, Map.of(), Map.of());
    }

    private static void requireEqual(String where, Object written, Object read) {
        if (!written.equals(read)) {
            throw new AssertionError(where + " turns " + written + " into " + read);
        }
    }

    private static <T> T storage(Class<T> type) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
            throw new Passed();
        }));
    }

    private Class<?> type(String simpleName) throws ClassNotFoundException {
        if (!classes.containsKey(simpleName)) {
            classes.put(simpleName, Class.forName(classNames.stream().filter(name -> name.endsWith("." + simpleName)).findFirst()
                    .orElseThrow(() -> new ClassNotFoundException(simpleName))));
        }
        return classes.get(simpleName);
    }

    private static Object create(Class<?> type, Object... arguments) throws ReflectiveOperationException {
        Constructor<?> constructor = type.getDeclaredConstructors()[0];
        constructor.setAccessible(true);
        return constructor.newInstance(arguments);
    }

    /** @param target an object, or the class of a static method */
    private Object call(Object target, String name, Object... arguments) throws Exception {
        Class<?> type = target instanceof Class<?> named ? named : target.getClass();
        Method method = methods.computeIfAbsent(List.of(type, name), key -> Stream.of(type.getDeclaredMethods())
                .filter(found -> found.getName().equals(name) && found.getParameterCount() == arguments.length).findFirst()
                .orElseThrow(() -> new AssertionError(type.getSimpleName() + " has no method " + name + "; adapt this class")));
        method.setAccessible(true);
        try {
            return method.invoke(target, arguments);
        } catch (InvocationTargetException e) {
            throw e.getCause() instanceof Exception cause ? cause : e;
        }
    }
}
