package io.lazuli.support.persistence;

import java.io.Serializable;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.WildcardType;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Finds the components of a class whose declared type does not tell JSON which class to make of them. */
final class UntypedComponents {

    private static final Set<Class<?>> UNTYPED = Set.of(Object.class, Serializable.class, Number.class);
    private static final List<Class<?>> CONTAINERS = List.of(Iterable.class, Map.class, Optional.class);
    /** By name, because a package may bring its own Jackson. */
    private static final Set<String> SETTLING_ANNOTATIONS = Set.of("JsonIgnore", "JsonTypeInfo", "JsonDeserialize");
    private static final List<String> LIBRARIES = List.of("java.", "scala.", "org.apache.pekko.", "com.fasterxml.jackson.");

    private final Set<Class<?>> visited = new HashSet<>();
    private final Set<String> found = new TreeSet<>();

    private UntypedComponents() {}

    /** Such as {@code Added.detail}, also of the classes that it holds. Sorted. */
    static List<String> of(Class<?> type) {
        UntypedComponents search = new UntypedComponents();
        search.visitFields(type);
        return List.copyOf(search.found);
    }

    static String nameOf(Field component) {
        return component.getDeclaringClass().getSimpleName() + "." + component.getName();
    }

    /** A type variable is judged where it gets its argument. */
    private void visit(Type type, String component) {
        switch (type) {
            case Class<?> array when array.isArray() -> visit(array.getComponentType(), component);
            case Class<?> plain -> {
                if (UNTYPED.contains(plain) || (plain.getTypeParameters().length > 0 && storesItsArguments(plain))) {
                    found.add(component);
                }
                visitFields(plain);
            }
            case ParameterizedType generic when generic.getRawType() instanceof Class<?> raw -> {
                if (storesItsArguments(raw)) {
                    Stream.of(generic.getActualTypeArguments()).forEach(argument -> visit(argument, component));
                }
                visitFields(raw);
            }
            case WildcardType wildcard -> visit(wildcard.getUpperBounds()[0], component);
            case GenericArrayType array -> visit(array.getGenericComponentType(), component);
            default -> { }
        }
    }

    private void visitFields(Class<?> type) {
        if (isOfLibrary(type) || type.isEnum() || isSettled(type, Set.of("JsonDeserialize")) || !visited.add(type)) {
            return;
        }
        for (Field field : type.getDeclaredFields()) {
            if (ValueShape.isStored(field) && !isSettled(field, SETTLING_ANNOTATIONS)) {
                visit(field.getGenericType(), nameOf(field));
            }
        }
        Optional.ofNullable(type.getSuperclass()).ifPresent(this::visitFields);
        if (type.isSealed()) {
            Stream.of(type.getPermittedSubclasses()).forEach(this::visitFields);
        }
    }

    /** A reference such as {@code EntityRef<?>} stores no value of its argument. */
    private static boolean storesItsArguments(Class<?> type) {
        return CONTAINERS.stream().anyMatch(container -> container.isAssignableFrom(type))
                || (!isOfLibrary(type) && (!type.isInterface() || type.isSealed()));
    }

    private static boolean isOfLibrary(Class<?> type) {
        return LIBRARIES.stream().anyMatch(type.getName()::startsWith) || type.getPackageName().equals("io.lazuli.role");
    }

    private static boolean isSettled(AnnotatedElement element, Set<String> annotations) {
        return Stream.of(element.getAnnotations()).anyMatch(one -> annotations.contains(one.annotationType().getSimpleName()));
    }
}
