package io.lazuli.support.persistence;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.Spliterator;
import java.util.concurrent.PriorityBlockingQueue;

/**
 * The order that a set, map or queue promises. It also decides where later elements go, so it counts even while the container is
 * empty.
 *
 * @param comparator the class of the comparator, since comparators seldom have {@code equals}; null if it does not sort
 */
record ContainerOrder(boolean isOrdered, Class<?> comparator) {

    private static final ContainerOrder NONE = new ContainerOrder(false, null);
    private static final ContainerOrder INSERTION = new ContainerOrder(true, null);
    static final ContainerOrder NATURAL = new ContainerOrder(true, Comparator.naturalOrder().getClass());

    /** A list has {@link #NONE}, because its elements are compared by position anyway. */
    static ContainerOrder of(Object container) {
        return switch (container) {
            case SortedSet<?> sorted -> sortedBy(sorted.comparator());
            case SortedMap<?, ?> sorted -> sortedBy(sorted.comparator());
            // JSON makes a LinkedHashMap of every Map, so the order of its keys is not the role's choice.
            case SequencedSet<?> sequenced -> sequenced.getClass().getNestHost() == LinkedHashMap.class ? NONE : INSERTION;
            case SequencedMap<?, ?> sequenced -> INSERTION;
            case HashSet<?> hashed -> NONE;
            case HashMap<?, ?> hashed -> NONE;
            case Set<?> view -> behind(view);
            case Map<?, ?> view -> behind(view.keySet());
            case PriorityQueue<?> queue -> sortedBy(queue.comparator());
            case PriorityBlockingQueue<?> queue -> sortedBy(queue.comparator());
            default -> NONE;
        };
    }

    /** A view such as {@code Collections.unmodifiableSet} shows its order only here. An immutable one may claim any. */
    private static ContainerOrder behind(Collection<?> view) {
        Spliterator<?> elements = view.spliterator();
        if (elements.hasCharacteristics(Spliterator.SORTED)) {
            return sortedBy(elements.getComparator());
        }
        return elements.hasCharacteristics(Spliterator.ORDERED) && !elements.hasCharacteristics(Spliterator.IMMUTABLE)
                ? INSERTION : NONE;
    }

    private static ContainerOrder sortedBy(Comparator<?> comparator) {
        return comparator == null ? NATURAL : new ContainerOrder(true, comparator.getClass());
    }

    boolean isSorted() {
        return comparator != null;
    }

    /** A plain {@code TreeMap} in a {@code Map} is usual, and comes back as a {@code LinkedHashMap} with the same order. */
    boolean isKeptBy(ContainerOrder copy) {
        return !isOrdered || (copy.isOrdered && (!isSorted() || comparator == copy.comparator
                || (comparator == NATURAL.comparator && !copy.isSorted())));
    }
}
