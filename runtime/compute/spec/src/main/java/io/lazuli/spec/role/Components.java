package io.lazuli.spec.role;

import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.Type;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.stream.Stream;

/**
 * Reads and replaces the components of nested public records by a path of their names, such as {@code job.retries}. All methods
 * throw an {@link IllegalArgumentException} for an unknown name, or for a value of another type.
 */
public final class Components {

    private record Shape(SequencedMap<String, Method> accessors, Constructor<?> constructor) {}

    private static final ClassValue<Shape> SHAPES = new ClassValue<>() {
        @Override
        protected Shape computeValue(Class<?> type) {
            SequencedMap<String, Method> accessors = new LinkedHashMap<>();
            Stream.of(type.getRecordComponents()).forEach(own -> accessors.put(own.getName(), own.getAccessor()));
            try {
                return new Shape(accessors,
                        type.getConstructor(accessors.values().stream().map(Method::getReturnType).toArray(Class<?>[]::new)));
            } catch (NoSuchMethodException e) {
                throw new IllegalArgumentException(type + " is not public", e);
            }
        }
    };

    private Components() {}

    /** The value at the path. */
    public static Object get(Record root, String path) {
        Object value = root;
        for (String name : path.split("\\.", -1)) {
            value = valueOf(value, accessor(value.getClass(), name));
        }
        return value;
    }

    /** The declared type at the path. */
    public static Type typeOf(Class<?> root, String path) {
        String[] names = path.split("\\.", 2);
        Method first = accessor(root, names[0]);
        return names.length == 1 ? first.getGenericReturnType() : typeOf(first.getReturnType(), names[1]);
    }

    /** A copy with this value at the path. A constant of an enum may be given by its name. */
    @SuppressWarnings("unchecked") // The constructor is that of the root's own class.
    public static <R extends Record> R with(R root, String path, Object value) {
        String[] names = path.split("\\.", 2);
        Method changed = accessor(root.getClass(), names[0]);
        Object next = names.length == 1 ? constantOr(value, changed.getReturnType())
                : with((Record) valueOf(root, changed), names[1], value);
        Shape shape = SHAPES.get(root.getClass());
        try {
            return (R) shape.constructor().newInstance(
                    shape.accessors().values().stream().map(own -> own.equals(changed) ? next : valueOf(root, own)).toArray());
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException("cannot set " + changed, e);
        }
    }

    @SuppressWarnings("unchecked") // The type is an enum.
    private static Object constantOr(Object value, Class<?> type) {
        return type.isEnum() && value instanceof String name ? Enum.valueOf(type.asSubclass(Enum.class), name) : value;
    }

    private static Object valueOf(Object record, Method accessor) {
        try {
            return accessor.invoke(record);
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException("cannot read " + accessor, e);
        }
    }

    private static Method accessor(Class<?> type, String name) {
        Method accessor = SHAPES.get(type).accessors().get(name);
        if (accessor == null) {
            throw new IllegalArgumentException(type + " has no component '" + name + "'");
        }
        return accessor;
    }
}
