package io.lazuli.support.persistence;

import java.lang.reflect.Field;
import java.time.temporal.TemporalAccessor;
import java.time.temporal.TemporalAmount;
import java.util.Collection;
import java.util.Date;
import java.util.Map;

/**
 * One difference between a value and its read-back copy, and the words for it.
 *
 * @param component null if the value itself has changed
 * @param held may be null, as {@code back}
 */
record ValueChange(Field component, Cause cause, Object held, Object back) {

    enum Cause {
        CLASS("declare the exact class, or a sealed interface"),
        VALUE("let constructors, getters and serializers keep the value, or mark the field transient"),
        SHADOWED("rename the field, since a subclass has one of the same name"),
        ORDER("declare a LinkedHashSet or LinkedHashMap, or drop the order with Set.copyOf or Map.copyOf"),
        SORTING("declare a SortedSet or SortedMap and set any comparator in the constructor, or hold one without order");

        private final String remedy;

        Cause(String remedy) {
            this.remedy = remedy;
        }
    }

    private static final int MAX_SHOWN_CHARS = 40;

    /** Such as {@code Ordered.price}. */
    String name(Class<?> stored) {
        return component == null ? stored.getSimpleName() : UntypedComponents.nameOf(component);
    }

    /** Short, because {@code ps} shows only 300 characters. */
    String describe(Class<?> stored) {
        String was = show(held);
        String becomes = show(back);
        String remedy = held instanceof Date ? "use a class of java.time"
                : cause == Cause.CLASS && held instanceof Collection<?> && !ValueShape.of(held).classMatters
                        ? "declare a Set or a List, whichever it holds" : cause.remedy;
        return name(stored) + " holds " + was + " but comes back "
                + (!was.equals(becomes) ? "as " + becomes : cause == Cause.ORDER ? "in another order" : "with other content")
                + "; " + remedy;
    }

    /** Runs no code of the role, and shows no text, which may be confidential. */
    private String show(Object value) {
        if (value == null) {
            return "null";
        }
        Class<?> type = value.getClass();
        String name = nameOf(type);
        if (cause == Cause.SORTING) {
            ContainerOrder order = ContainerOrder.of(value);
            return name + (!order.isSorted() ? " (unsorted)"
                    : order.equals(ContainerOrder.NATURAL) ? " (natural order)" : " (with a comparator)");
        }
        if (cause == Cause.ORDER && name.equals("Set")) {
            return "an ordered Set";
        }
        boolean showsContent = cause != Cause.CLASS && cause != Cause.ORDER && ValueShape.isOfJdk(type);
        return switch (value) {
            case Enum<?> constant -> constant.getDeclaringClass().getSimpleName() + "." + constant.name();
            case String text when showsContent -> name + " (length " + text.length() + ")";
            case Collection<?> elements when showsContent -> name + " (size " + elements.size() + ")";
            case Map<?, ?> entries when showsContent -> name + " (size " + entries.size() + ")";
            default -> showsContent && isShown(value) ? shortened(value.toString()) : name;
        };
    }

    /** The classes behind {@code Set.of} and its like tell nobody anything. */
    private static String nameOf(Class<?> type) {
        Class<?> known = ValueShape.isOfJdk(type) ? PayloadCodec.publicTypeOf(type) : type;
        return known.isAnonymousClass() ? known.getName() : known.getSimpleName();
    }

    private static boolean isShown(Object value) {
        return value instanceof Number || value instanceof Boolean || value instanceof Date || value instanceof TemporalAccessor
                || value instanceof TemporalAmount;
    }

    private static String shortened(String text) {
        return text.length() <= MAX_SHOWN_CHARS ? text : text.substring(0, MAX_SHOWN_CHARS) + "…";
    }
}
