package io.lazuli.support.persistence;

import io.lazuli.role.EntityRef;
import io.lazuli.support.persistence.ValueChange.Cause;
import io.lazuli.support.persistence.ValueShape.Component;
import io.lazuli.support.persistence.ValueShape.Kind;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Date;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.pekko.Done;

/**
 * Compares a value with the copy that was read from its JSON, by classes, fields and the order of containers. Whatever a limit
 * leaves out counts as unchanged, so a limit never causes a warning. The methods name the original {@code held}, the copy
 * {@code back}, and the component that holds them {@code at}. That is null for the value itself.
 */
final class ValueComparison {

    /** Below this depth no cycle is looked for, which spares usual values the bookkeeping. */
    private static final int UNTRACKED_DEPTH = 32;
    private static final int MAX_TRACKED_PAIRS = 100_000;
    /** Of one set or map, only so many elements that {@code equals} does not find are searched for in the copy. */
    private static final int MAX_SEARCHED_ELEMENTS = 16;
    /** A tree has fewer objects than its JSON has bytes. Only searches and shared objects need more steps. */
    private static final int MAX_STEPS_PER_BYTE = 64;

    private record Pair(Object held, Object back) {
        @Override
        public boolean equals(Object other) {
            return other instanceof Pair pair && pair.held == held && pair.back == back;
        }

        @Override
        public int hashCode() {
            return 31 * System.identityHashCode(held) + System.identityHashCode(back);
        }
    }

    private List<ValueChange> changes = List.of();
    /** Null until the value turns out to be deep. */
    private Set<Pair> tracked;
    private int depth;
    private long stepsLeft;
    /** Counts the parts that agree, by which a search knows the copy of a changed element. */
    private long matches;

    private ValueComparison(int jsonBytes) {
        this.stepsLeft = (long) MAX_STEPS_PER_BYTE * jsonBytes;
    }

    /** The first change of each component. It calls {@code equals} and {@code hashCode} of the role's classes. */
    static List<ValueChange> changes(Object value, Object copy, int jsonBytes) {
        ValueComparison comparison = new ValueComparison(jsonBytes);
        comparison.compare(value, copy, null);
        return comparison.changes;
    }

    private void compare(Object held, Object back, Component at) {
        if (held == back || --stepsLeft < 0 || (held instanceof String text && text.equals(back))) {
            matches++;
            return;
        }
        if (held == null || back == null) {
            if (held != null || !standsForNull(back)) {
                add(at, Cause.VALUE, held, back);
            }
            return;
        }
        ValueShape shape = ValueShape.of(held);
        if (held.getClass() != back.getClass() && !isExchangeable(shape, held, back)) {
            add(at, Cause.CLASS, held, back);
            return;
        }
        boolean same = switch (shape.kind) {
            case SCALAR -> held.equals(back);
            case TEXT -> held.toString().equals(back.toString());
            case PRIMITIVE_ARRAY -> Objects.deepEquals(held, back);
            case REFERENCE -> ((EntityRef<?>) held).role().equals(((EntityRef<?>) back).role())
                    && ((EntityRef<?>) held).key().equals(((EntityRef<?>) back).key());
            case OPAQUE, JSON_TREE -> true;
            default -> {
                descend(shape, held, back, at);
                yield true;
            }
        };
        if (same) {
            matches++;
        } else {
            add(at, Cause.VALUE, held, back);
        }
    }

    /** What Jackson makes of a null. */
    private static boolean standsForNull(Object back) {
        return switch (back) {
            case Collection<?> elements -> elements.isEmpty();
            case Map<?, ?> entries -> entries.isEmpty();
            case Optional<?> optional -> optional.isEmpty();
            case OptionalInt optional -> optional.isEmpty();
            case OptionalLong optional -> optional.isEmpty();
            case OptionalDouble optional -> optional.isEmpty();
            case AtomicReference<?> reference -> reference.get() == null;
            default -> back instanceof Done || ValueShape.of(back).kind == Kind.JSON_TREE;
        };
    }

    /** A subclass of {@code Date} equals a plain one, although it means something else. */
    private static boolean isExchangeable(ValueShape shape, Object held, Object back) {
        if (shape.classMatters || shape.kind != ValueShape.of(back).kind) {
            return false;
        }
        return switch (shape.kind) {
            case SCALAR -> held instanceof Enum<?> ? back instanceof Enum<?> : held.equals(back) && !(held instanceof Date);
            case TEXT, OPAQUE -> false;
            default -> true;
        };
    }

    private void descend(ValueShape shape, Object held, Object back, Component at) {
        if (wasCompared(held, back) || (shape.hasSerializer && held.equals(back))) {
            return;
        }
        int changesBefore = changes.size();
        depth++;
        switch (shape.kind) {
            case OPTIONAL -> compare(((Optional<?>) held).orElse(null), ((Optional<?>) back).orElse(null), at);
            case ATOMIC_REFERENCE -> compare(((AtomicReference<?>) held).get(), ((AtomicReference<?>) back).get(), at);
            case MAP_ENTRY -> compareElements(held, back, true, at);
            case ARRAY -> compareContainers(Arrays.asList((Object[]) held), Arrays.asList((Object[]) back), Kind.SEQUENCE, at);
            case SEQUENCE, SET, MAP -> compareContainers(held, back, shape.kind, at);
            default -> { }
        }
        try {
            for (Component component : shape.components) {
                compareField(component, held, back, component.isGeneric() && at != null ? at : component);
            }
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
        depth--;
        if (tracked != null && changes.size() > changesBefore) {
            // A trial may drop these changes, and then they have to be found again.
            tracked.remove(new Pair(held, back));
        }
    }

    private boolean wasCompared(Object held, Object back) {
        if (tracked == null) {
            tracked = depth < UNTRACKED_DEPTH ? null : new HashSet<>();
            return false;
        }
        Pair pair = new Pair(held, back);
        return tracked.size() < MAX_TRACKED_PAIRS ? !tracked.add(pair) : tracked.contains(pair);
    }

    private void compareField(Component component, Object owner, Object copy, Component at) throws IllegalAccessException {
        Field field = component.field();
        boolean primitive = field.getType().isPrimitive();
        if (primitive && isSamePrimitive(field, owner, copy)) {
            matches++;
            return;
        }
        Object held = field.get(owner);
        Object back = field.get(copy);
        boolean isCache = component.mayBeCache() && isUnset(held, primitive) != isUnset(back, primitive) && owner.equals(copy);
        if (!isCache && !(component.hasSerializer() && Objects.equals(held, back))) {
            compare(held, back, at);
        }
    }

    /** Boxes nothing. {@code getLong} and {@code getDouble} widen the smaller types. */
    private static boolean isSamePrimitive(Field field, Object owner, Object copy) throws IllegalAccessException {
        Class<?> type = field.getType();
        if (type == boolean.class) {
            return field.getBoolean(owner) == field.getBoolean(copy);
        }
        return type == double.class || type == float.class ? field.getDouble(owner) == field.getDouble(copy)
                : field.getLong(owner) == field.getLong(copy);
    }

    private static boolean isUnset(Object value, boolean primitive) {
        return !primitive ? value == null : value instanceof Number number ? number.doubleValue() == 0 : value.equals(false);
    }

    private void compareContainers(Object held, Object back, Kind kind, Component at) {
        boolean entries = kind == Kind.MAP;
        Collection<?> heldElements = entries ? ((Map<?, ?>) held).entrySet() : (Collection<?>) held;
        Collection<?> backElements = entries ? ((Map<?, ?>) back).entrySet() : (Collection<?>) back;
        ContainerOrder order = ContainerOrder.of(held);
        if (!order.isKeptBy(ContainerOrder.of(back))) {
            add(at, order.isSorted() ? Cause.SORTING : Cause.ORDER, held, back);
        } else if (heldElements.size() != backElements.size()) {
            add(at, Cause.VALUE, held, back);
        } else if (kind == Kind.SEQUENCE && !order.isSorted()) {
            Iterator<?> copies = backElements.iterator();
            for (Object element : heldElements) {
                compare(element, copies.next(), at);
            }
        } else if (isOnlyReordered(heldElements, backElements, entries, at) && order.isOrdered() && kind != Kind.SEQUENCE) {
            add(at, Cause.ORDER, held, back);
        }
    }

    /** Compares the elements of a set or map. Most copies list them as the original does, and then nothing is looked up. */
    private boolean isOnlyReordered(Collection<?> held, Collection<?> back, boolean entries, Component at) {
        Iterator<?> copies = back.iterator();
        int compared = 0;
        for (Object element : held) {
            Object copy = copies.next();
            long matchesBefore = matches;
            List<ValueChange> before = beginTrial();
            compare(keyOf(element, entries), keyOf(copy, entries), at);
            if (!endTrial(before).isEmpty()) {
                matches = matchesBefore;
                before = beginTrial();
                compareInAnyOrder(held, back, compared, entries, at);
                List<ValueChange> found = endTrial(before);
                found.forEach(this::add);
                return found.isEmpty() && stepsLeft >= 0;
            }
            if (entries) {
                compare(((Map.Entry<?, ?>) element).getValue(), ((Map.Entry<?, ?>) copy).getValue(), at);
            }
            compared++;
        }
        return false;
    }

    private void compareInAnyOrder(Collection<?> held, Collection<?> back, int skipped, boolean entries, Component at) {
        Map<Object, Object> copies = HashMap.newHashMap(back.size() - skipped);
        int index = 0;
        for (Object copy : back) {
            if (index++ >= skipped) {
                copies.put(keyOf(copy, entries), copy);
            }
        }
        List<Object> unmatched = new ArrayList<>();
        index = 0;
        for (Object element : held) {
            if (index++ >= skipped && element != null) {
                Object copy = copies.remove(keyOf(element, entries));
                if (copy == null) {
                    unmatched.add(element);
                } else {
                    compareElements(element, copy, entries, at);
                }
            }
        }
        if (!unmatched.isEmpty()) {
            search(unmatched, copies.isEmpty() ? back : copies.values(), entries, at);
        }
    }

    /** For elements that have changed or lack {@code equals}. Those of a class that the copy lacks come first. */
    private void search(List<Object> unmatched, Collection<?> copies, boolean entries, Component at) {
        Set<Class<?>> classes = new HashSet<>();
        copies.forEach(copy -> classes.add(classOf(keyOf(copy, entries))));
        unmatched.sort((one, other) -> Boolean.compare(
                classes.contains(classOf(keyOf(one, entries))), classes.contains(classOf(keyOf(other, entries)))));
        for (Object element : unmatched.subList(0, Math.min(unmatched.size(), MAX_SEARCHED_ELEMENTS))) {
            compareWithClosest(element, copies, entries, at);
        }
    }

    private void compareWithClosest(Object element, Collection<?> copies, boolean entries, Component at) {
        long matchesBefore = matches;
        long mostMatches = -1;
        List<ValueChange> closest = List.of();
        for (Object copy : copies) {
            matches = matchesBefore;
            List<ValueChange> before = beginTrial();
            compareElements(element, copy, entries, at);
            List<ValueChange> found = endTrial(before);
            if (found.isEmpty()) {
                return;
            } else if (matches > mostMatches) {
                mostMatches = matches;
                closest = found;
            }
        }
        matches = mostMatches;
        closest.forEach(this::add);
    }

    private void compareElements(Object held, Object back, boolean entries, Component at) {
        compare(keyOf(held, entries), keyOf(back, entries), at);
        if (entries) {
            compare(((Map.Entry<?, ?>) held).getValue(), ((Map.Entry<?, ?>) back).getValue(), at);
        }
    }

    private static Object keyOf(Object element, boolean entries) {
        return entries ? ((Map.Entry<?, ?>) element).getKey() : element;
    }

    private static Class<?> classOf(Object value) {
        return value == null ? Void.class : value.getClass();
    }

    /** Puts the changes so far aside, since the next pair may not belong together. */
    private List<ValueChange> beginTrial() {
        List<ValueChange> before = changes;
        changes = List.of();
        return before;
    }

    /** Returns what the trial has found. */
    private List<ValueChange> endTrial(List<ValueChange> before) {
        List<ValueChange> found = changes;
        changes = before;
        return found;
    }

    private void add(Component at, Cause cause, Object held, Object back) {
        add(new ValueChange(at == null ? null : at.field(), at != null && at.isShadowed() ? Cause.SHADOWED : cause, held, back));
    }

    private void add(ValueChange change) {
        for (ValueChange known : changes) {
            if (Objects.equals(known.component(), change.component())) {
                return;
            }
        }
        changes = changes.isEmpty() ? new ArrayList<>() : changes;
        changes.add(change);
    }
}
