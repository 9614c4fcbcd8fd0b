package io.lazuli.kernel.wire;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Array;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** How to take a record apart and put it together, found once per class and used by all threads. */
final class RecordShape {

    private final Class<?> type;
    private final Class<?>[] componentTypes;
    private final Object[] defaults;
    /** Null until the first use. Those of all messages need a thousand generated classes, which slows a start. */
    private volatile Handles handles;

    private record Handles(List<MethodHandle> accessors, MethodHandle constructor) {}

    private RecordShape(Class<?> type, Class<?>[] componentTypes) {
        this.type = type;
        this.componentTypes = componentTypes;
        this.defaults = Arrays.stream(componentTypes).map(RecordShape::defaultOf).toArray();
    }

    static RecordShape of(Class<?> type) {
        return new RecordShape(
                type, Arrays.stream(type.getRecordComponents()).map(RecordComponent::getType).toArray(Class<?>[]::new));
    }

    private Handles handles() {
        Handles known = handles;
        if (known == null) {
            known = findHandles();
            handles = known;
        }
        return known;
    }

    private Handles findHandles() {
        RecordComponent[] components = type.getRecordComponents();
        try {
            MethodHandles.Lookup lookup = MethodHandles.privateLookupIn(type, MethodHandles.lookup());
            MethodHandle[] accessors = new MethodHandle[components.length];
            for (int i = 0; i < components.length; i++) {
                accessors[i] = lookup.findVirtual(type, components[i].getName(), MethodType.methodType(componentTypes[i]))
                        .asType(MethodType.methodType(Object.class, Object.class));
            }
            MethodHandle constructor = lookup.findConstructor(type, MethodType.methodType(void.class, componentTypes))
                    .asSpreader(Object[].class, components.length)
                    .asType(MethodType.methodType(Object.class, Object[].class));
            return new Handles(List.of(accessors), constructor);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(type.getName() + " cannot be taken apart", e);
        }
    }

    Class<?> type() {
        return type;
    }

    int size() {
        return componentTypes.length;
    }

    Class<?> componentType(int index) {
        return componentTypes[index];
    }

    /** What a component is that the sender's version does not have: 0, false, empty, or null where a type has no such value. */
    Object defaultOf(int index) {
        return defaults[index];
    }

    Object component(Object record, int index) {
        try {
            return (Object) handles().accessors().get(index).invokeExact(record);
        } catch (Error e) {
            throw e;
        } catch (Throwable e) {
            throw new WireException(type.getName() + " did not give its component " + index, e);
        }
    }

    Object build(Object[] components) {
        try {
            return (Object) handles().constructor().invokeExact(components);
        } catch (Error e) {
            throw e;
        } catch (Throwable e) {
            throw new WireException(type.getName() + " refused what arrived: " + e.getMessage(), e);
        }
    }

    private static Object defaultOf(Class<?> type) {
        if (type.isPrimitive()) {
            return Array.get(Array.newInstance(type, 1), 0);
        }
        if (type == Optional.class) {
            return Optional.empty();
        }
        if (type == List.class) {
            return List.of();
        }
        if (type == Set.class) {
            return Set.of();
        }
        return type == Map.class ? Map.of() : null;
    }
}
