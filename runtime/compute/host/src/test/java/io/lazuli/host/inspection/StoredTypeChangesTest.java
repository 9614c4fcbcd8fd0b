package io.lazuli.host.inspection;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import io.lazuli.host.packages.RoleJarBuilder;
import io.lazuli.spec.role.Isolation;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.role.RoleSpec;
import io.lazuli.testsupport.TestSeed;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which changes of events and states an update warns of. */
class StoredTypeChangesTest {

    private static final String HEAD = """
            package shop;
            import com.fasterxml.jackson.annotation.*;
            import java.util.*;
            import org.apache.pekko.actor.typed.javadsl.Behaviors;
            import org.apache.pekko.persistence.typed.javadsl.*;
            import org.apache.pekko.persistence.typed.state.javadsl.DurableStateBehavior;
            """;
    private static final String EVENT_SOURCED = """
            public State emptyState() { return null; }
            public CommandHandler<String, Event, State> commandHandler() { return null; }
            public EventHandler<State, Event> eventHandler() { return null; }
            """;
    private static final String NESTED = "Object behavior() { return new Journal(); }"
            + " static class Journal extends EventSourcedBehavior<String, Event, State> { Journal() { super(null); }"
            + EVENT_SOURCED + "}";

    @TempDir
    Path directory;

    @Test
    void aVanishedClassAndARenamedComponentAreNamedWithTheirRemedies() throws IOException {
        assertEquals(List.of(
                "role 'Cart': stored events or states may be of the class shop.Cart$Put, which the new version lacks, so a"
                        + " recovery that reads one fails. Keep the class, or let the role's class implement EventUpgrade to"
                        + " convert them",
                "role 'Cart': shop.Cart$State loses 'sum' and gains 'total' without an alias, so stored events or states are read"
                        + " with 0, false, empty or null there. If that is a rename, add @JsonAlias(\"sum\"), or let the role's"
                        + " class implement EventUpgrade to convert them"),
                warnings(cart("sealed interface Event {} record Put() implements Event {} record State(int sum) {}"),
                        cart("sealed interface Event {} record Added() implements Event {} record State(int total) {}")));
    }

    @Test
    void aRoleWithAnUpgradeIsAskedToCheckItsRules() throws IOException {
        RoleJarBuilder upgrading = source("abstract class Cart implements io.lazuli.role.EventUpgrade {" + NESTED
                + "record Event(int b) {} record State() {} }");
        assertNamed(warnings(cart("record Event(int a) {} record State() {}"), upgrading),
                "unless the role's EventUpgrade converts them. Check that it has a rule");
    }

    @Test
    void changesInsideOfEventsAreFound() throws IOException {
        String types = """
                sealed interface Event {} sealed interface Sale extends Event {} %s
                record Sold(List<Line> lines, Map<Size, Optional<Payment>> paid, Box<Note>[] notes, Money sum)
                        implements Sale {}
                record Line(int %s, Line next) {} enum Size { S { }, %s } record Box<T>(T value) {} record Note(String %s) {}
                sealed interface Payment {} record %s() implements Payment {} record Card(String %s) implements Payment {}
                static class Base { int %s; } static final class State extends Base {}
                """;
        String before = types.formatted("record Left() implements Event {} record Money(int cents) {}",
                "count", "XL", "text", "Cash", "number", "sum");
        String after = types.formatted("record Left() {}", "amount", "L", "words", "Coins", "digits", "total")
                .replace("Money", "long");
        assertNamed(warnings(cart(before), cart(after)), "Cart$Left, which is no event", "Cart$Line loses 'count'",
                "'XL' of the enum shop.Cart$Size", "Cart$Note loses 'text'", "class shop.Cart$Cash", "Cart$Card loses 'number'",
                "Cart$State loses 'sum'", "class shop.Cart$Money");
    }

    @Test
    void changesThatStayReadableAreNotNamed() throws IOException {
        String before = """
                sealed interface Event {} record State(Item item, List<Size> sizes, Payment paid, Size size) {}
                record Aliased(int a, int b) implements Event {} record Grown(int a) implements Event {}
                record Shrunk(int a, int b) implements Event {} record Item(int a) {} enum Size { S, M, L }
                sealed interface Payment {} record Cash() implements Payment {}
                record Sent(io.lazuli.role.EntityRef<Ask> to) implements Event {} record Ask(int a) {}
                static final class Bean implements Event { int a; int b; int c; transient int d; @JsonIgnore int e; }
                """;
        String after = """
                sealed interface Event {} record State(Line item, Set<Fit> sizes, Way paid, String size) {}
                record Aliased(@JsonAlias({"z", "a"}) int x, @JsonProperty("b") int y) implements Event {}
                record Grown(int a, int b) implements Event {} record Shrunk(int a) implements Event {} record Line(int a) {}
                enum Fit { @JsonAlias("S") SMALL, @JsonProperty("M") MEDIUM, L, XL } record Fresh() implements Event {}
                sealed interface Way { record Cash() implements Way {} record Card() implements Way {} }
                record Sent(io.lazuli.role.EntityRef<Ask> to) implements Event {} record Ask(int b) {}
                static final class Bean implements Event {
                    int x; int y; int z;
                    @JsonCreator Bean(@JsonProperty("x") @JsonAlias("a") int x) {}
                    @JsonAlias("b") public int getY() { return y; }
                    public void setC(int c) {}
                }
                """;
        assertEquals(List.of(), warnings(cart(before), cart(after)));
    }

    @Test
    void subtypesThatAnnotationsNameAreComparedByThoseNames() throws IOException {
        String types = """
                record Event(Payment paid) {} record State() {}
                @JsonTypeInfo(use = JsonTypeInfo.Id.NAME)
                @JsonSubTypes({@JsonSubTypes.Type(value = %1$s.class, name = "cash"), @JsonSubTypes.Type(Card.class)})
                interface Payment {} record %1$s() implements Payment {} @JsonTypeName("%2$s") record Card() implements Payment {}
                """;
        assertNamed(warnings(cart(types.formatted("Cash", "card")), cart(types.formatted("Coins", "plastic"))), "shop.Cart$Card");
    }

    @Test
    void eachWayToWriteABehaviorIsFoundAndBelongsToItsRole() throws IOException {
        String roles = """
                class Anonymous {
                    static final Object KEY = new Object();
                    record Event(int %1$s) {} record State() {}
                    Object behavior() {
                        return Behaviors.<String>setup(context -> new EventSourcedBehavior<String, Event, State>(null) { %2$s });
                    }
                }
                class Separate { Object behavior() { return List.of(Account.create(), Anonymous.KEY); } }
                abstract class Base<S, E> extends EventSourcedBehaviorWithEnforcedReplies<String, E, S> {
                    Base() { super(null); }
                    public S emptyState() { return null; }
                    public CommandHandlerWithReply<String, E, S> commandHandler() { return null; }
                    public EventHandler<S, E> eventHandler() { return null; }
                }
                class Account extends Base<String, Account.Event> {
                    interface Event {}
                    static final class Paid implements Event { int %1$s; }
                    static Object create() { return Behaviors.<String>setup(context -> new Account()); }
                }
                class Durable { Object behavior() { return (Runnable) Settings::new; } }
                class Settings extends DurableStateBehavior<String, Settings.State> {
                    record State(int %1$s) {}
                    Settings() { super(null); }
                    public State emptyState() { return null; }
                    public org.apache.pekko.persistence.typed.state.javadsl.CommandHandler<String, State> commandHandler() {
                        return null;
                    }
                }
                """;
        RoleJarBuilder inLibrary =
                new RoleJarBuilder().entry("lib/roles.jar", source(roles.formatted("a", EVENT_SOURCED)).bytes());
        assertNamed(warnings(inLibrary, source(roles.formatted("b", EVENT_SOURCED)), "Anonymous", "Separate", "Durable"),
                "'Anonymous': shop.Anonymous$Event loses", "'Separate': shop.Account$Paid loses",
                "'Durable': shop.Settings$State loses");
    }

    @Test
    void aBehaviorOfAnotherVendorIsFoundThroughItsFactory() throws IOException {
        String library = HEAD.replace("package shop", "package other") + """
                public class Carts { public static org.apache.pekko.actor.typed.Behavior<String> create() { return new Cart(); } }
                class Cart extends Base {} interface Event {} record State() {} record Added(int %s) implements Event {}
                class Events { static Event added() { return new Added(1); } }
                class Base extends EventSourcedBehavior<String, Event, State> { Base() { super(null); Events.added(); } %s }
                """;
        String role = "class Cart { Object behavior() { return other.Carts.create(); } }";
        assertNamed(warnings(source(role).source("other.Carts", library.formatted("a", EVENT_SOURCED)),
                source(role).source("other.Carts", library.formatted("b", EVENT_SOURCED))), "other.Added loses 'a'");
    }

    @Test
    void manyRolesThatUseALargeLibraryAreCompared() throws Exception {
        String mapper = "com.fasterxml.jackson.databind.ObjectMapper";
        byte[] library = Files.readAllBytes(
                Path.of(Class.forName(mapper).getProtectionDomain().getCodeSource().getLocation().toURI()));
        String types = "Object json = new " + mapper + "(); interface Event {} record State(int %s) {}";
        Path before = cart(types.formatted("a")).entry("lib/json.jar", library).write(directory.resolve("before.jar"));
        Path after = cart(types.formatted("b")).entry("lib/json.jar", library).write(directory.resolve("after.jar"));
        StoredTypeChanges changes = new StoredTypeChanges(IntStream.range(0, 20)
                .mapToObj(i -> new StoredTypeChanges.RolePair("cart" + i, "shop/Cart", "shop/Cart")).toList());
        assertEquals(20, changes.warnings(before, () -> after, directory).size());
    }

    @Test
    void aBehaviorOfObjectsMayStoreTheRecordsThatItUsesButItsCommands() throws IOException {
        String role = """
                class Cart extends EventSourcedBehavior<Cart.Command, Object, String> {
                    sealed interface Command {} record Put(int %1$s) implements Command {} record Added(int %1$s) {}
                    Cart() { super(null); }
                    public String emptyState() { return ""; }
                    public CommandHandler<Command, Object, String> commandHandler() {
                        return (state, command) -> Effect().persist(new Added(((Put) command).%1$s()));
                    }
                    public EventHandler<String, Object> eventHandler() { return null; }
                }
                """;
        assertNamed(warnings(source(role.formatted("a")), source(role.formatted("b"))), "Cart$Added loses 'a'");
    }

    @Test
    void noInitializerRuns() throws IOException {
        String types = """
                enum Trap { ON; static { System.setProperty("shop.initialized", "yes"); } }
                @java.lang.annotation.Retention(java.lang.annotation.RetentionPolicy.RUNTIME) @interface Mark { Trap value(); }
                static { Trap.values(); } @Mark(Trap.ON) record Event(@Mark(Trap.ON) Trap trap, int %s) {} record State() {}
                """;
        assertNamed(warnings(cart(types.formatted("a")), cart(types.formatted("b"))), "loses 'a'");
        assertNull(System.getProperty("shop.initialized"));
    }

    @Test
    void theNewPackageIsNotReadForRolesThatStoreNothing() throws IOException {
        List<RoleSpec> roles = List.of(role("Cart", RoleKind.ACTOR));
        Path before = source("class Cart { record Event() {} }").write(directory.resolve("before.jar"));
        assertEquals(List.of(), StoredTypeChanges.of(roles, roles).warnings(before, () -> fail("it was fetched"), directory));
        List<RoleSpec> workers = List.of(role("Cart", RoleKind.WORKER));
        assertEquals(List.of(), StoredTypeChanges.of(workers, workers).roles());
    }

    @Test
    void manyChangesGiveFewWarnings() throws IOException {
        StringBuilder many = new StringBuilder("sealed interface Event {} record State() {}");
        for (int i = 0; i < 30; i++) {
            many.append("record Event").append(i).append("() implements Event {}");
        }
        List<String> warnings = warnings(cart(many.toString()), cart("record Event() {} record State() {}"));
        assertEquals(21, warnings.size());
        assertTrue(warnings.getLast().startsWith("further types"), warnings.getLast());
    }

    @Test
    void aClassThatExtendsItselfAndAHugeOneEndTheSearch() throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(bytes)) {
            // The header, a pool with one class, the flags, that class as itself and as its superclass, and four empty tables.
            out.write(HexFormat.of().parseHex("cafebabe00000041" + "0003" + "070002" + "01"));
            out.writeUTF("shop/Cart");
            out.write(HexFormat.of().parseHex("0001" + "00010001" + "0000000000000000"));
        }
        RoleJarBuilder cyclic = new RoleJarBuilder().entry("shop/Cart.class", bytes.toByteArray());
        assertEquals(List.of(), warnings(cyclic, cyclic));
        assertNamed(warnings(cart("record Event() {} record State() {}"), cyclic), "Cart$Event", "Cart$State");
        assertEquals(List.of(), warnings(new RoleJarBuilder().entry("shop/Cart.class", new byte[4 << 20]), cyclic));
    }

    @Test
    void aDamagedClassIsReadOrRefusedWithAnIoException() throws IOException {
        Path jar = cart("record Event(@JsonAlias({\"a\", \"b\"}) Map<String, List<State>> c) {} record State() {}")
                .write(directory.resolve("sound.jar"));
        byte[] sound;
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            sound = zip.getInputStream(zip.getEntry("shop/Cart$Event.class")).readAllBytes();
        }
        Random random = new Random(TestSeed.get());
        int refused = 0;
        for (int i = 0; i < 5_000; i++) {
            byte[] damaged = sound.clone();
            damaged[random.nextInt(damaged.length)] = (byte) random.nextInt();
            try {
                ClassFile type = ClassFileParser.parse("Event", damaged);
                for (ClassFile.Member field : type.fields()) {
                    TypeSignature.ofField(field.type());
                }
            } catch (IOException expected) {
                refused++;
            }
        }
        assertTrue(refused > 0);
        assertThrows(IOException.class, () -> TypeSignature.ofField("La<".repeat(20_000)));
    }

    /** Each part is in exactly one warning, and there is no other. */
    private static void assertNamed(List<String> warnings, String... parts) {
        for (String part : parts) {
            assertEquals(1, warnings.stream().filter(warning -> warning.contains(part)).count(), part + " in " + warnings);
        }
        assertEquals(parts.length, warnings.size(), warnings.toString());
    }

    private List<String> warnings(RoleJarBuilder before, RoleJarBuilder after, String... roleClasses) throws IOException {
        List<RoleSpec> roles = (roleClasses.length == 0 ? List.of("Cart") : List.of(roleClasses)).stream()
                .map(name -> role(name, RoleKind.ENTITY)).toList();
        return StoredTypeChanges.of(roles, roles).warnings(before.write(directory.resolve("before.jar")),
                () -> after.write(directory.resolve("after.jar")), Files.createTempDirectory(directory, "scratch"));
    }

    private static RoleSpec role(String name, RoleKind kind) {
        return new RoleSpec(name, kind, "shop." + name, Isolation.SERVICE, 128, 0, Map.of(), 1);
    }

    private static RoleJarBuilder cart(String types) {
        return source("class Cart {" + NESTED + types + "}");
    }

    private static RoleJarBuilder source(String classes) {
        return new RoleJarBuilder().source("shop.Cart", HEAD + classes);
    }
}
