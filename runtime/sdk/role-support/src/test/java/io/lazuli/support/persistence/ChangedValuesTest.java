package io.lazuli.support.persistence;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.annotation.JsonBackReference;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonIdentityInfo;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonIgnoreType;
import com.fasterxml.jackson.annotation.JsonManagedReference;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.annotation.ObjectIdGenerators;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
import io.lazuli.role.EntityRef;
import io.lazuli.support.entity.EntityClient;
import io.lazuli.support.jackson.JacksonJson;
import io.lazuli.support.json.Json;
import java.math.BigDecimal;
import java.net.URI;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Date;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.ResourceBundle;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Which values are named as changed, and in which words. */
class ChangedValuesTest {

    static class Price {
        long cents = 100;
    }

    static final class Discounted extends Price {
        long off = 30;
    }

    static sealed class Fee permits Waived {}

    static final class Waived extends Fee {}

    static class Base {
        int count = 1;
    }

    static final class Shadowing extends Base {
        int count = 2;
    }

    static final class Masked {
        String pin = "1234567";

        public String getPin() {
            return "***";
        }
    }

    static final class Basket extends ArrayList<String> {
        String owner;
    }

    record Box<T>(T content) {}

    record Ordered(Price price) {}

    record Many(List<Price> list, Price[] array, Optional<Price> optional, Map<String, Price> map, Box<Price> box, Fee fee) {}

    record Prices(Set<Price> all) {}

    record Doubled(int cents) {
        Doubled {
            cents *= 2;
        }
    }

    record Timed(Timestamp exact, Date plain) {}

    record Bag(Collection<String> items) {}

    record Tags(Set<String> all) {}

    record Sorted(SortedSet<String> set, SortedMap<String, Integer> map, Map<String, Integer> plain, Queue<String> queue) {}

    record Reversed(SortedSet<String> set) {
        Reversed {
            set = reversed(set);
        }
    }

    record Rebuilt(Set<String> all) {
        Rebuilt {
            all = Collections.unmodifiableSet(new LinkedHashSet<>(all));
        }
    }

    record Linked(LinkedHashSet<String> all) {}

    record Shopping(Basket basket, List<String> list) {}

    record Absent(List<String> list, Set<String> set, Map<String, String> map, Optional<String> optional, OptionalInt number,
            JsonNode tree) {}

    record Exact(Box<Long> box, Map<Long, Float> floats, double[] doubles, BigDecimal scaled, ZonedDateTime zoned, byte[] bytes,
            OffsetDateTime offset, ZoneId zone, Set<TimeUnit> units, Double zero, double missing) {}

    record Closed(AtomicLong counter, StringBuilder text, Pattern pattern, URI address, Locale locale,
            AtomicReference<Price> reference, Map.Entry<String, Price> entry) {}

    record References(EntityRef<?> one, Map<EntityRef<?>, Integer> byKey, JsonNode tree) {}

    @JsonIgnoreType
    static final class Scratch {}

    @JsonIgnoreProperties("listed")
    static final class Omitting {
        transient int skipped;
        @JsonIgnore
        int ignored;
        int listed;
        int byGetter;
        Scratch scratch;

        @JsonIgnore
        public int getByGetter() {
            return byGetter;
        }
    }

    @JsonTypeInfo(use = JsonTypeInfo.Id.CLASS)
    static class Tagged {}

    static final class Special extends Tagged {}

    /** Only its text is stored. It keeps its hash and the spelling that it was made of. */
    static class Code {
        private final String text;
        final String spelling;
        private int hash;

        Code(String spelling) {
            this.text = spelling.toUpperCase(Locale.ROOT);
            this.spelling = spelling;
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Code code && text.equals(code.text);
        }

        @Override
        public int hashCode() {
            hash = hash == 0 ? text.hashCode() : hash;
            return hash;
        }

        @Override
        public String toString() {
            return text;
        }
    }

    static final class Voucher extends Code {
        @JsonCreator
        Voucher(String spelling) {
            super(spelling);
        }

        @JsonValue
        String stored() {
            return toString();
        }
    }

    record Annotated(Tagged tagged, Voucher voucher, @JsonSerialize(using = ToStringSerializer.class) Code code) {}

    record Codes(Map<Code, Integer> byCode) {}

    @JsonIdentityInfo(generator = ObjectIdGenerators.IntSequenceGenerator.class)
    static final class Vertex {
        List<Vertex> next = new ArrayList<>();
        Set<Vertex> peers = new HashSet<>();
        Price price;
    }

    static final class Parent {
        @JsonManagedReference
        Child child;
    }

    static final class Child {
        @JsonBackReference
        Parent parent;
    }

    record Nested(Map<String, Nested> map, Set<Nested> set, Price price) {}

    record Touchy(@JsonSerialize(using = ToStringSerializer.class) Untouchable code) {}

    static final class Untouchable extends Code {
        Untouchable(String spelling) {
            super(spelling);
        }

        @Override
        public boolean equals(Object other) {
            throw new UnsupportedOperationException("no equals");
        }

        @Override
        public int hashCode() {
            return 0;
        }
    }

    record Untyped(Object detail) {}

    private final EntityClient client = new EntityClient(null, () -> null, Runnable::run, Duration.ZERO);
    private final Json json = new JacksonJson(getClass().getClassLoader(), client::ref);
    private final List<String> logged = new ArrayList<>();
    private final List<String> shown = new ArrayList<>();

    @Test
    void aLostSubclassIsNamedWhereverItIsHeld() {
        assertChange(new Ordered(new Discounted()),
                "Ordered.price holds Discounted but comes back as Price; declare the exact class, or a sealed interface");
        assertEquals(List.of("Many.list", "Many.array", "Many.optional", "Many.map", "Many.box", "Many.fee"), changed(new Many(
                List.of(new Price(), new Discounted(), new Discounted()), new Price[] {new Discounted()},
                Optional.of(new Discounted()), Map.of("a", new Discounted()), new Box<>(new Discounted()), new Waived())));
        assertEquals(List.of("Ordered.price"), changed(new Ordered(new Price() {})));
    }

    @Test
    void elementsWithoutEqualsArePairedByTheirFields() {
        Set<Price> prices = IntStream.range(0, 500).mapToObj(cents -> {
            Price price = new Price();
            price.cents = cents;
            return price;
        }).collect(Collectors.toCollection(HashSet::new));
        assertSame(new Prices(prices));
        prices.add(new Discounted());
        assertChange(new Prices(prices), "Prices.all holds Discounted but comes back as Price");
    }

    @Test
    void fieldsThatComeBackWithAnotherValueAreNamedWithoutTheirText() {
        Base shadowing = new Shadowing();
        shadowing.count = 7;
        assertChange(shadowing, "Base.count holds 7 but comes back as 1; rename the field");
        assertChange(new Doubled(1), "Doubled.cents holds 2 but comes back as 4; let constructors, getters and serializers");
        assertChange(new Masked(), "Masked.pin holds String (length 7) but comes back as String (length 3)");
    }

    @Test
    void aTimestampLosesWhatIsBelowMilliseconds() {
        Timestamp millis = Timestamp.from(Instant.parse("2030-01-01T00:00:00.001Z"));
        assertSame(new Timed(millis, Date.from(Instant.EPOCH)));
        assertChange(new Timed(Timestamp.from(millis.toInstant().plusNanos(1)), null), "; use a class of java.time");
        assertChange(new Timed(null, millis), "Timed.plain holds Timestamp but comes back as Date");
    }

    @Test
    @SuppressWarnings("DoubleBraceInitialization") // Users' events may hold such lists.
    void aContainerMayChangeItsImplementationButNotItsKind() {
        assertChange(new Bag(Set.of("a")), "Bag.items holds Set but comes back as ArrayList; declare a Set");
        assertSame(new Bag(List.of("a", "b")), new Bag(Map.of(1, "a").values()), new Tags(Set.of("a", "b", "c")),
                new Tags(Collections.singleton("a")), new Tags(Collections.unmodifiableSet(new HashSet<>(Set.of("a", "b")))));
        assertSame(new Bag(new ArrayList<>() {
            {
                List.of("a", "b").forEach(item -> add(item + item));
            }
        }));
        Basket basket = new Basket();
        assertSame(new Shopping(basket, null));
        basket.owner = "ann";
        assertEquals(List.of("Basket.owner", "Shopping.list"), changed(new Shopping(basket, basket)));
    }

    @Test
    void aLostComparatorIsNamedAlthoughTheCopyIsEqual() {
        SortedMap<String, Integer> map = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        assertChange(new Sorted(reversed(Set.of("a", "b")), null, null, null),
                "Sorted.set holds TreeSet (with a comparator) but comes back as TreeSet (natural order); declare a SortedSet");
        assertEquals(List.of("Sorted.map", "Sorted.plain", "Sorted.queue"),
                changed(new Sorted(null, map, Collections.unmodifiableMap(map), new PriorityQueue<>())));
        assertEquals(List.of("TreeSet"), changed(reversed(Set.of("a"))));
        SortedMap<String, Integer> natural = new TreeMap<>(Map.of("a", 1, "b", 2));
        assertSame(new Sorted(new TreeSet<>(natural.keySet()), natural, natural, null), new Reversed(reversed(Set.of("a", "b"))));
    }

    @Test
    void aLostOrderIsNamedAlthoughTheCopyIsEqual() {
        LinkedHashSet<String> ordered = new LinkedHashSet<>(List.of("c", "b", "a"));
        assertChange(new Tags(ordered), "Tags.all holds LinkedHashSet but comes back as HashSet; declare a LinkedHashSet");
        assertChange(new Tags(new TreeSet<>(ordered)), "holds TreeSet (natural order) but comes back as HashSet (unsorted)");
        assertChange(new Tags(Collections.unmodifiableSet(ordered)), "holds an ordered Set but comes back as HashSet; "
                + "declare a LinkedHashSet or LinkedHashMap, or drop the order with Set.copyOf");
        assertChange(new Rebuilt(ordered), "but comes back in another order");
        assertSame(new Linked(ordered));
    }

    @Test
    void theKeysOfAMapAreNotNamedAfterARecoveryEither() {
        Sorted state = new Sorted(null, null, Map.of("c", 1, "b", 2, "a", 3), null);
        Sorted recovered = (Sorted) json.read(json.write(state, Sorted.class), Sorted.class);
        assertSame(new Tags(state.plain().keySet()), new Tags(recovered.plain().keySet()));
    }

    @Test
    void documentedChangesAreNotNamed() {
        Omitting omitting = new Omitting();
        omitting.skipped = 1;
        omitting.ignored = 1;
        omitting.listed = 1;
        omitting.byGetter = 1;
        omitting.scratch = new Scratch();
        assertSame(omitting, new Absent(null, null, null, null, null, null));
    }

    @Test
    void valuesThatJsonKeepsAreNotNamed() {
        assertSame(new Exact(new Box<>(1L), Map.of(1L, 0.1f, 2L, Float.NaN), new double[] {0.1, -0.0}, new BigDecimal("1.10"),
                ZonedDateTime.parse("2030-10-27T02:30+01:00[Europe/Berlin]"), new byte[] {1}, OffsetDateTime.MAX,
                ZoneId.of("UTC"), EnumSet.allOf(TimeUnit.class), -0.0, Double.NaN));
        assertSame(new References(client.ref("cart", "a/b"), Map.of(client.ref("cart", "c"), 1),
                JsonNodeFactory.instance.objectNode().put("long", 1L).put("double", 0.5)));
    }

    @Test
    void classesOfTheJdkAreComparedWithoutTheirFields() {
        assertSame(new Closed(new AtomicLong(1), new StringBuilder("a"), Pattern.compile("a+"), URI.create("a:b"), Locale.UK,
                new AtomicReference<>(new Price()), Map.entry("a", new Price())));
        assertEquals(List.of("Closed.reference", "Closed.entry"), changed(new Closed(
                null, null, null, null, null, new AtomicReference<>(new Discounted()), Map.entry("a", new Discounted()))));
    }

    @Test
    void aClassWithItsOwnStoredFormIsJudgedByItsEqualsAndMayHaveCaches() {
        assertSame(new Annotated(new Special(), new Voucher("a"), new Code("b")));
        Code key = new Code("A");
        assertSame(new Codes(Map.of(key, 1)));
        assertEquals(0, key.hash);
    }

    @Test
    void cyclesAndSharedObjectsEndTheComparison() {
        List<Vertex> vertices = IntStream.range(0, 12).mapToObj(index -> new Vertex()).toList();
        vertices.forEach(vertex -> vertex.next.addAll(vertices));
        assertSame(vertices.getFirst());
        vertices.getLast().price = new Discounted();
        assertEquals(List.of("Vertex.price"), changed(vertices.getFirst()));
        vertices.getLast().price = null;
        vertices.forEach(vertex -> vertex.peers.addAll(vertices));
        assertSame(vertices.getFirst());

        Parent parent = new Parent();
        parent.child = new Child();
        parent.child.parent = parent;
        assertSame(parent);
    }

    @Test
    void aChangeIsFoundAtTheEndOfADeepOrLongValue() {
        Nested deep = new Nested(Map.of(), Set.of(), new Discounted());
        for (int level = 0; level < 100; level++) {
            deep = new Nested(Map.of("next", deep), Set.of(), null);
        }
        assertEquals(List.of("Nested.price"), changed(new Nested(Map.of(), Set.of(deep), null)));
        List<Price> prices = new ArrayList<>(Collections.nCopies(20_000, new Price()));
        prices.add(new Discounted());
        assertEquals(List.of("Many.list"), changed(new Many(prices, null, null, null, null, null)));
    }

    @Test
    void eachComponentIsReportedOnceToTheLogAndTheStatus() {
        TypeWarnings warnings = warnings(false);
        for (Object value : List.of(new Doubled(1), new Doubled(2), new Masked(), new Doubled(3))) {
            check(warnings, value);
        }
        assertEquals(2, logged.size(), logged.toString());
        assertEquals(List.of("warning: " + logged.getFirst(), "warning (1 more in the log): " + logged.getLast()), shown);
    }

    @Test
    void anUntypedComponentIsLoggedOnceAndRejectedOnlyIfItChanges() {
        check(warnings(false), new Untyped(1L));
        assertEquals(1, logged.size(), logged.toString());
        assertTrue(shown.getFirst().contains("Untyped.detail holds Long but comes back as Integer"), shown.toString());

        TypeWarnings rejecting = warnings(true);
        check(rejecting, new Untyped("text"));
        assertThrows(IllegalArgumentException.class, () -> check(rejecting, new Untyped(1L)));
        assertThrows(IllegalArgumentException.class, () -> check(rejecting, new Untyped(2L)));
    }

    @Test
    void aComparisonThatFailsRejectsNothing() {
        TypeWarnings rejecting = warnings(true);
        check(rejecting, new Touchy(new Untouchable("a")));
        check(rejecting, new Touchy(new Untouchable("b")));
        assertEquals(1, logged.size(), logged.toString());
        assertTrue(logged.getFirst().contains("is stored unchecked"), logged.getFirst());
        assertEquals(List.of(), shown);
    }

    private static SortedSet<String> reversed(Set<String> elements) {
        SortedSet<String> set = new TreeSet<>(Comparator.reverseOrder());
        set.addAll(elements);
        return set;
    }

    private void assertSame(Object... values) {
        for (Object value : values) {
            assertEquals(List.of(), changes(value).stream().map(change -> change.describe(value.getClass())).toList());
        }
    }

    private void assertChange(Object value, String words) {
        List<ValueChange> changes = changes(value);
        assertFalse(changes.isEmpty(), words);
        String message = changes.getFirst().describe(value.getClass());
        assertTrue(changes.size() == 1 && message.contains(words), message);
    }

    private List<String> changed(Object value) {
        return changes(value).stream().map(change -> change.name(value.getClass())).toList();
    }

    private List<ValueChange> changes(Object value) {
        byte[] bytes = json.write(value, value.getClass());
        return ValueComparison.changes(value, json.read(bytes, value.getClass()), bytes.length);
    }

    private void check(TypeWarnings warnings, Object value) {
        byte[] bytes = json.write(value, value.getClass());
        warnings.check(value.getClass(), value, json.read(bytes, value.getClass()), bytes.length);
    }

    private TypeWarnings warnings(boolean rejects) {
        return new TypeWarnings(new System.Logger() {
            @Override
            public String getName() {
                return "role";
            }

            @Override
            public boolean isLoggable(Level level) {
                return true;
            }

            @Override
            public void log(Level level, ResourceBundle bundle, String message, Throwable thrown) {
                logged.add(message);
            }

            @Override
            public void log(Level level, ResourceBundle bundle, String message, Object... values) {
                logged.add(message);
            }
        }, shown::add, rejects);
    }
}
