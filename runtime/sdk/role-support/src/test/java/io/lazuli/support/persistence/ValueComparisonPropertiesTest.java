package io.lazuli.support.persistence;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.support.jackson.JacksonJson;
import io.lazuli.support.json.Json;
import io.lazuli.testsupport.TestSeed;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Random trees of values are named exactly where the generator has put something that JSON loses. */
class ValueComparisonPropertiesTest {

    private static final int TREES = 1_000;
    private static final int MAX_DEPTH = 3;
    private static final int MAX_CHILDREN = 4;
    private static final List<String> ZONES = List.of("Z", "UTC", "+05:30", "Europe/Berlin", "Pacific/Apia");

    sealed interface Tree {}

    record Numbers(long whole, double real, Float boxed, BigDecimal exact, char letter) implements Tree {}

    record Times(ZonedDateTime at, Duration took, UUID id) implements Tree {}

    /** It is never equal to its copy. */
    record Bytes(byte[] content) implements Tree {}

    record Priced(Price price) implements Tree {}

    record Names(Collection<String> bag, Set<String> set, SortedSet<String> sorted) implements Tree {}

    record Listed(List<Tree> trees) implements Tree {}

    record Grouped(Set<Tree> trees) implements Tree {}

    record Keyed(Map<String, Tree> trees, HashMap<Long, Tree> hashed) implements Tree {}

    record Maybe(Optional<Tree> tree) implements Tree {}

    record Root(Tree tree) {}

    static class Price {
        long cents;
    }

    static final class Discounted extends Price {}

    private final Json json = new JacksonJson(getClass().getClassLoader(), (role, key) -> null);
    private final Random random = new Random(TestSeed.get());
    private final Set<String> planted = new TreeSet<>();
    private boolean plants;

    @Test
    void noTreeOfDocumentedTypesIsNamed() {
        for (int count = 0; count < TREES; count++) {
            Root root = new Root(tree(MAX_DEPTH));
            assertEquals(Set.of(), changed(root), root::toString);
        }
    }

    @Test
    void exactlyTheComponentsWithALossAreNamed() {
        plants = true;
        for (int count = 0; count < TREES; count++) {
            planted.clear();
            Root root = new Root(tree(MAX_DEPTH));
            assertEquals(planted, changed(root), root::toString);
        }
    }

    @Test
    void aRecoveredValueCanBeStoredAgain() {
        plants = true;
        for (int count = 0; count < TREES; count++) {
            Object recovered = json.read(json.write(new Root(tree(MAX_DEPTH)), Root.class), Root.class);
            assertEquals(Set.of(), changed(recovered), recovered::toString);
        }
    }

    private Set<String> changed(Object value) {
        byte[] bytes = json.write(value, Root.class);
        return ValueComparison.changes(value, json.read(bytes, Root.class), bytes.length).stream()
                .map(change -> change.name(Root.class)).collect(Collectors.toSet());
    }

    private Tree tree(int depth) {
        return switch (depth == 0 || random.nextInt(4) == 0 ? random.nextInt(5) : 5 + random.nextInt(4)) {
            case 0 -> new Numbers(random.nextLong(), Double.longBitsToDouble(random.nextLong()),
                    Float.intBitsToFloat(random.nextInt()), BigDecimal.valueOf(random.nextLong(), random.nextInt(-20, 20)),
                    (char) random.nextInt(Character.MIN_SURROGATE));
            case 1 -> new Times(
                    Instant.ofEpochSecond(random.nextInt(), random.nextInt()).atZone(ZoneId.of(oneOf(ZONES))),
                    Duration.ofNanos(random.nextLong()), new UUID(random.nextLong(), random.nextLong()));
            case 2 -> new Bytes(text().getBytes(StandardCharsets.UTF_8));
            case 3 -> priced();
            case 4 -> names();
            case 5 -> {
                List<Tree> trees = children(depth);
                yield new Listed(oneOf(List.of(trees, new LinkedList<>(trees), List.copyOf(trees))));
            }
            case 6 -> {
                Set<Tree> trees = new HashSet<>(children(depth));
                yield new Grouped(oneOf(List.of(trees, Set.copyOf(trees), Collections.unmodifiableSet(trees))));
            }
            case 7 -> keyed(depth);
            default -> new Maybe(random.nextBoolean() ? Optional.of(tree(depth - 1)) : Optional.empty());
        };
    }

    private Tree priced() {
        Price price = plant("Priced.price") ? new Discounted() : new Price();
        price.cents = random.nextLong();
        return new Priced(price);
    }

    private Tree names() {
        List<String> names = List.of(text(), text(), text());
        SortedSet<String> sorted = new TreeSet<>(plant("Names.sorted") ? Comparator.<String>reverseOrder() : null);
        sorted.addAll(names);
        return new Names(plant("Names.bag") ? Set.copyOf(names) : names,
                plant("Names.set") ? new LinkedHashSet<>(names) : Set.copyOf(names), sorted);
    }

    private Tree keyed(int depth) {
        Map<String, Tree> trees = new LinkedHashMap<>();
        HashMap<Long, Tree> hashed = HashMap.newHashMap(random.nextInt(100));
        children(depth).forEach(child -> trees.put(text(), child));
        children(depth).forEach(child -> hashed.put(random.nextLong(), child));
        return new Keyed(oneOf(List.of(trees, new TreeMap<>(trees), Map.copyOf(trees), new ConcurrentHashMap<>(trees))), hashed);
    }

    private List<Tree> children(int depth) {
        return IntStream.range(0, random.nextInt(MAX_CHILDREN + 1)).mapToObj(index -> tree(depth - 1)).toList();
    }

    private boolean plant(String component) {
        boolean chosen = plants && random.nextInt(8) == 0;
        if (chosen) {
            planted.add(component);
        }
        return chosen;
    }

    private String text() {
        return "ü😀" + random.nextLong();
    }

    private <T> T oneOf(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
