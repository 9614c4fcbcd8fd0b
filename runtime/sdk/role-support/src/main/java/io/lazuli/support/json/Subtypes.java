package io.lazuli.support.json;

import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The classes below a sealed type, by the names that they have in JSON. */
public final class Subtypes {

    private Subtypes() {}

    /** Whether values of this declared type carry the name of their class. */
    public static boolean areNamed(Class<?> type) {
        return type.isSealed() && !type.isEnum() && Modifier.isAbstract(type.getModifiers());
    }

    /** @throws IllegalArgumentException if two have the same name, or one has a component named {@link Json#TYPE} */
    public static SortedMap<String, Class<?>> byName(Class<?> base) {
        SortedMap<String, Class<?>> byName = new TreeMap<>();
        for (Class<?> type : below(base).distinct().toList()) {
            Class<?> other = byName.put(type.getSimpleName(), type);
            if (other != null) {
                throw new IllegalArgumentException(
                        type.getName() + " and " + other.getName() + " have the same simple name; rename one");
            }
            if (type.isRecord()
                    && Stream.of(type.getRecordComponents()).map(RecordComponent::getName).anyMatch(Json.TYPE::equals)) {
                throw new IllegalArgumentException(
                        type.getName() + " has a component 'type', which in JSON names the class; rename it");
            }
        }
        return byName;
    }

    /** Of a type that is not sealed, the subtypes in its own source file are found. */
    private static Stream<Class<?>> below(Class<?> type) {
        if (isConcrete(type)) {
            return Stream.of(type);
        }
        return type.isSealed() ? Stream.of(type.getPermittedSubclasses()).flatMap(Subtypes::below)
                : Stream.of(type.getNestMembers()).filter(member -> type.isAssignableFrom(member) && isConcrete(member));
    }

    private static boolean isConcrete(Class<?> type) {
        return type.isEnum() || !(Modifier.isAbstract(type.getModifiers()) || type.isAnonymousClass());
    }
}
