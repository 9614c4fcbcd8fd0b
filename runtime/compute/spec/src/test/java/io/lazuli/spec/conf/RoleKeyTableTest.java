package io.lazuli.spec.conf;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.typesafe.config.ConfigFactory;
import io.lazuli.kernel.SettingsReader;
import io.lazuli.packing.image.ImageLock;
import io.lazuli.spec.role.Components;
import io.lazuli.spec.role.HttpProtocol;
import io.lazuli.spec.role.RoleSpec;
import java.lang.invoke.MethodType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What the compiler cannot check of the table, whose rows name their components by texts. */
class RoleKeyTableTest {

    private static final List<RoleKey<?>> WRITTEN =
            RoleKeyTable.ROWS.stream().filter(key -> !key.has(RoleKey.Trait.DERIVED)).toList();
    private static final List<RoleKey<?>> STORED = RoleKeyTable.ROWS.stream().filter(key -> key.field().isPresent()).toList();

    /** Only the catalog of the gateways fills these. */
    private static final Set<String> NEVER_STORED = Set.of(
            "options.web.policy.errorPage.packageDigest", "options.web.policy.errorPage.folder",
            "options.web.policy.maintenancePage.packageDigest", "options.web.policy.maintenancePage.folder",
            "options.identity.signIn.deploymentCreatedAtMillis");

    private static final Pattern QUOTED = Pattern.compile("`\"?([^`\"]+)\"?`");
    /** In HOCON, for the keys that take neither their limit, nor the first example in their description, nor a plain word. */
    private static final Map<String, String> SAMPLES = Map.ofEntries(
            Map.entry("command", "[run]"), Map.entry("isolation", "process"), Map.entry("settings", "{ A = 1 }"),
            Map.entry("required-settings", "[A]"), Map.entry("routes", "[/api]"), Map.entry("schedule", "\"@daily\""),
            Map.entry("blobs", "pictures"), Map.entry("http", "[Get]"), Map.entry("ports", "{ ssh = 22 }"),
            Map.entry("publish", "{ ssh = 2222 }"), Map.entry("response-headers", "{ A = b }"),
            Map.entry("endpoints", "{ ui.port = 81 }"),
            Map.entry("sign-in-exempt", "[/up]"), Map.entry("sign-in-origins", "[\"https://example.org\"]"),
            Map.entry("files", "{ \"/etc/app\" = conf }"), Map.entry("working-directory", "/app"),
            Map.entry("tmpfs", "{ \"/run\" = exec }"), Map.entry("volumes", "{ data = on }"));

    @Test
    void everyKeyHasASentenceAndSaysWhatItTakes() {
        assertEquals(List.of(), WRITTEN.stream()
                .filter(key -> !key.sentence().matches("[A-Z`].*\\.")
                        || (key.type().description().isEmpty() && key.type().limits().isEmpty()))
                .map(RoleKey::name).toList());
    }

    @Test
    void noTwoKeysHaveTheSameName() {
        assertEquals(List.of(), repeated(WRITTEN.stream().map(RoleKey::name).toList()));
    }

    @Test
    void everyComponentOfARoleHasExactlyOneRow() {
        List<String> components = leaves(RoleSpec.class, "").filter(path -> !NEVER_STORED.contains(path)).toList();
        List<String> paths = STORED.stream().map(key -> key.field().orElseThrow().path()).toList();

        assertEquals(List.of(), components.stream().filter(path -> !paths.contains(path)).toList(), "these would not be stored");
        assertEquals(List.of(), paths.stream().filter(path -> !components.contains(path)).toList(), "these are no leaves");
        assertEquals(List.of(), repeated(paths));
    }

    @Test
    void noTwoFieldsOrSectionsAreStoredUnderTheSameName() {
        assertEquals(List.of(), repeated(Stream.concat(
                Stream.of(StoredSection.values()).map(StoredSection::pointer).distinct(),
                STORED.stream().map(key -> key.field().orElseThrow())
                        .map(field -> field.section().pointer() + "/" + field.storedName())).toList()));
    }

    @Test
    void everyReaderGivesValuesOfTheTypeOfItsComponent() {
        for (RoleKey<?> key : STORED) {
            // The parser fills the others outside the table.
            if (WRITTEN.contains(key) && !key.isAtTop() && !key.name().equals(VolumeConf.VOLUMES_OF)) {
                Object value = assertDoesNotThrow(() -> key.type().reader().read(draftWith(key), key.name()),
                        () -> "add a value of " + key.name() + " to SAMPLES");
                Type component = Components.typeOf(RoleSpec.class, key.field().orElseThrow().path());
                assertTrue(fits(value, component), key.name() + " gives " + value + ", which is no " + component);
            }
        }
    }

    @Test
    void everyRowCanShowAndGateTheValueOfItsComponent() {
        STORED.forEach(key -> assertDoesNotThrow(() -> showAndGate(key), key.field().orElseThrow().path()));
    }

    /** The row's functions cast the value to the type that they expect. */
    private static <T> List<Object> showAndGate(RoleKey<T> key) {
        return List.of(key.type().shown().apply(key.name(), key.valueOf(RoleKey.DEFAULTS)),
                key.featuresOfValue(RoleKey.DEFAULTS).toList());
    }

    /** A program that has a value for this key, and all that some reader needs of the rows before it. */
    private static RoleDraft draftWith(RoleKey<?> key) {
        String value = Optional.ofNullable(SAMPLES.get(key.name()))
                .or(() -> key.type().limits().map(limits -> String.valueOf(limits.max())))
                .or(() -> QUOTED.matcher(key.type().description()).results().findFirst().map(word -> '"' + word.group(1) + '"'))
                .orElse("word");
        ImageLock lock = new ImageLock(Map.of("nginx:1.27", new ImageLock.Entry("", Map.of(), List.of(), List.of())));
        RoleDraft role = new RoleDraft("app", ConfigFactory.parseString(key.name() + " = " + value).root(), new RoleDraft.Context(
                new SettingsReader(ConfigFactory.empty()), lock, new ServiceConf.DefaultCode(Optional.empty(), false)));
        role.set("options.command", List.of("run"));
        role.set("options.web.protocol", HttpProtocol.GRPC);
        role.set("options.network.ports", Map.of("ssh", 22));
        role.set("options.sizing.scale.max", key.name().startsWith("scale.") ? 10 : 0);
        return role;
    }

    /** An empty list or map proves nothing, so it does not fit. */
    private static boolean fits(Object value, Type type) {
        if (!(type instanceof ParameterizedType container)) {
            return MethodType.methodType((Class<?>) type).wrap().returnType().isInstance(value);
        }
        Type[] arguments = container.getActualTypeArguments();
        return fits(value, container.getRawType()) && switch (value) {
            case List<?> items -> !items.isEmpty() && fits(items.getFirst(), arguments[0]);
            case Map<?, ?> entries -> entries.entrySet().stream()
                    .anyMatch(entry -> fits(entry.getKey(), arguments[0]) && fits(entry.getValue(), arguments[1]));
            default -> false;
        };
    }

    private static Stream<String> leaves(Class<?> record, String prefix) {
        return Stream.of(record.getRecordComponents()).flatMap(component -> component.getType().isRecord()
                ? leaves(component.getType(), prefix + component.getName() + ".") : Stream.of(prefix + component.getName()));
    }

    private static List<String> repeated(List<String> names) {
        return names.stream().filter(name -> Collections.frequency(names, name) > 1).distinct().toList();
    }
}
