package io.lazuli.support.persistence;

import io.lazuli.role.EntityRef;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.net.URL;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * How {@link ValueComparison} treats the objects of one class. A shape is made once, and is collected with its class. It knows
 * Jackson's annotations by name, because a package may bring its own Jackson.
 */
final class ValueShape {

    enum Kind {
        /** An enum, or a class of the JDK that has {@code equals}. */
        SCALAR,
        /** A class of the JDK whose text stands for its value. */
        TEXT,
        /** Any other class of the JDK. Its fields cannot be read. */
        OPAQUE,
        JSON_TREE, REFERENCE, OPTIONAL, ATOMIC_REFERENCE, MAP_ENTRY, PRIMITIVE_ARRAY, ARRAY, SEQUENCE, SET, MAP, OBJECT
    }

    /**
     * A field that should come back as it is.
     *
     * @param isGeneric whether the holder of its object decides on its type, and so is the one to be named
     * @param isShadowed whether a subclass has a field of the same name
     * @param mayBeCache whether it can be filled later, and its class has an {@code equals} to say that this does not count
     */
    record Component(Field field, boolean isGeneric, boolean isShadowed, boolean mayBeCache, boolean hasSerializer) {}

    private static final ClassValue<ValueShape> SHAPES = new ClassValue<>() {
        @Override
        protected ValueShape computeValue(Class<?> type) {
            return new ValueShape(type);
        }
    };
    /** Most of these lack {@code equals}. That of {@code URL} would ask the DNS. */
    private static final List<Class<?>> TEXTS =
            List.of(Number.class, CharSequence.class, AtomicBoolean.class, Pattern.class, URL.class);
    /** What is below a field with one of these is stored in part, or not at all. */
    private static final List<String> OMITTING = List.of("JsonIgnoreProperties", "JsonIncludeProperties", "JsonBackReference");

    final Kind kind;
    final Component[] components;
    /** False for the implementations of a container, which JSON exchanges freely. */
    final boolean classMatters;
    /** Whether the class says itself what is stored of it, and has an {@code equals} to judge the result. */
    final boolean hasSerializer;

    private ValueShape(Class<?> type) {
        List<Class<?>> own = Stream.<Class<?>>iterate(type, one -> !isOfJdk(one), Class::getSuperclass).toList();
        kind = kindOf(type);
        classMatters = kind == Kind.OBJECT || addsToJdkContainer(own);
        List<Method> methods = !classMatters ? List.of() : Stream.concat(Stream.of(type.getMethods()),
                own.stream().flatMap(one -> Stream.of(one.getDeclaredMethods()))).toList();
        // The equals of a record only asks its components, which are compared more strictly here.
        boolean trustsEquals = kind == Kind.OBJECT && !type.isRecord() && hasEquals(type);
        components = classMatters ? componentsOf(own, methods, trustsEquals) : new Component[0];
        hasSerializer = trustsEquals && (own.stream().anyMatch(one -> annotation(one, "JsonSerialize").isPresent())
                || Stream.concat(methods.stream(), Stream.of(components).map(Component::field))
                        .anyMatch(member -> isOn(member, "JsonValue")));
    }

    static ValueShape of(Object value) {
        return SHAPES.get(value.getClass());
    }

    private static Kind kindOf(Class<?> type) {
        if (type.isArray()) {
            return type.getComponentType().isPrimitive() ? Kind.PRIMITIVE_ARRAY : Kind.ARRAY;
        } else if (Enum.class.isAssignableFrom(type)) {
            return Kind.SCALAR;
        } else if (Collection.class.isAssignableFrom(type)) {
            return Set.class.isAssignableFrom(type) ? Kind.SET : Kind.SEQUENCE;
        } else if (Map.class.isAssignableFrom(type)) {
            return Kind.MAP;
        } else if (EntityRef.class.isAssignableFrom(type)) {
            return Kind.REFERENCE;
        } else if (type.getName().startsWith("com.fasterxml.jackson.databind.node.")) {
            return Kind.JSON_TREE;
        }
        return isOfJdk(type) ? kindOfJdk(type) : Kind.OBJECT;
    }

    private static Kind kindOfJdk(Class<?> type) {
        if (type == Optional.class) {
            return Kind.OPTIONAL;
        } else if (type == AtomicReference.class) {
            return Kind.ATOMIC_REFERENCE;
        } else if (Map.Entry.class.isAssignableFrom(type)) {
            return Kind.MAP_ENTRY;
        } else if (type != URL.class && hasEquals(type)) {
            return Kind.SCALAR;
        }
        return TEXTS.stream().anyMatch(text -> text.isAssignableFrom(type)) ? Kind.TEXT : Kind.OPAQUE;
    }

    /** Such as {@code class Cart extends ArrayList}. A subclass that only fills itself adds nothing. */
    private static boolean addsToJdkContainer(List<Class<?>> own) {
        Class<?> base = own.isEmpty() ? Object.class : own.getLast().getSuperclass();
        return (Collection.class.isAssignableFrom(base) || Map.class.isAssignableFrom(base))
                && !Modifier.isAbstract(base.getModifiers()) && own.stream().anyMatch(one ->
                        Stream.of(one.getDeclaredMethods()).anyMatch(method -> !method.isSynthetic())
                                || Stream.of(one.getDeclaredFields()).anyMatch(ValueShape::isStored));
    }

    /** @param own the class and its superclasses outside the JDK */
    private static Component[] componentsOf(List<Class<?>> own, List<Method> methods, boolean trustsEquals) {
        List<Component> components = new ArrayList<>();
        Set<String> names = new HashSet<>();
        for (Class<?> type : own) {
            for (Field field : type.getDeclaredFields()) {
                if (isStored(field) && !isIgnored(field, own, methods) && field.trySetAccessible()) {
                    boolean isGeneric = type.getTypeParameters().length > 0 && field.getGenericType() != field.getType();
                    boolean isShadowed = !names.add(field.getName());
                    components.add(new Component(field, isGeneric, isShadowed,
                            trustsEquals && !isShadowed && !Modifier.isFinal(field.getModifiers()),
                            annotation(field, "JsonSerialize").isPresent()));
                }
            }
        }
        return components.toArray(Component[]::new);
    }

    /** Whether it is stored unless an annotation says otherwise. */
    static boolean isStored(Field field) {
        return (field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0 && !field.isSynthetic();
    }

    /** {@code @JsonIgnore} on an accessor removes the whole property. */
    private static boolean isIgnored(Field field, List<Class<?>> own, List<Method> methods) {
        String name = field.getName();
        Stream<Method> accessors = methods.stream().filter(method -> Stream.of("", "get", "is", "set")
                .anyMatch(prefix -> method.getName().equalsIgnoreCase(prefix + name)));
        String property = annotation(field, "JsonProperty").map(ValueShape::valueOf).map(String.class::cast)
                .filter(given -> !given.isEmpty()).orElse(name);
        return isOn(field, "JsonIgnore") || isOn(field.getType(), "JsonIgnoreType")
                || accessors.anyMatch(accessor -> isOn(accessor, "JsonIgnore"))
                || OMITTING.stream().anyMatch(omitting -> annotation(field, omitting).isPresent())
                || listed(own, "JsonIgnoreProperties").filter(ignored -> ignored.contains(property)).isPresent()
                || listed(own, "JsonIncludeProperties").filter(included -> !included.contains(property)).isPresent();
    }

    private static Optional<List<String>> listed(List<Class<?>> own, String annotation) {
        return own.stream().flatMap(type -> Stream.concat(Stream.of(type), Stream.of(type.getInterfaces())))
                .flatMap(type -> annotation(type, annotation).stream()).findFirst().map(one -> List.of((String[]) valueOf(one)));
    }

    private static boolean isOn(AnnotatedElement element, String annotation) {
        return annotation(element, annotation).map(ValueShape::valueOf).filter(Boolean.TRUE::equals).isPresent();
    }

    private static Optional<Annotation> annotation(AnnotatedElement element, String name) {
        for (Annotation annotation : element.getAnnotations()) {
            Class<?> type = annotation.annotationType();
            if (type.getName().startsWith("com.fasterxml.jackson.") && type.getSimpleName().equals(name)) {
                return Optional.of(annotation);
            }
        }
        return Optional.empty();
    }

    private static Object valueOf(Annotation annotation) {
        try {
            return annotation.annotationType().getMethod("value").invoke(annotation);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot read " + annotation, e);
        }
    }

    private static boolean hasEquals(Class<?> type) {
        try {
            return type.getMethod("equals", Object.class).getDeclaringClass() != Object.class;
        } catch (NoSuchMethodException e) {
            throw new IllegalStateException("each class has equals", e);
        }
    }

    static boolean isOfJdk(Class<?> type) {
        return type.getClassLoader() == null || type.getClassLoader() == ClassLoader.getPlatformClassLoader();
    }
}
