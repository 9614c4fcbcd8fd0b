package io.lazuli.support.workflow;

import io.lazuli.role.Step;
import io.lazuli.role.WorkflowRole;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.WildcardType;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The steps of a role. They are found in fields, so any instance can run one without a replay. */
final class Steps {

    /** @param taskName {@code ROLE.STEP} */
    record Declared(Step<?, ?> step, String taskName, Signature types, String field) {}

    private final String prefix;
    private final SortedMap<String, Declared> byTaskName = new TreeMap<>();

    /** @throws IllegalArgumentException if a field does not name its types, is null, or repeats the name of another step */
    Steps(String roleName, WorkflowRole<?, ?> role) {
        this.prefix = roleName + ".";
        search(role.getClass(), role);
        for (Object holder : role.stepHolders()) {
            if (holder instanceof Class<?> type) {
                search(type, null);
            } else {
                search(holder.getClass(), holder);
            }
        }
    }

    Set<String> taskNames() {
        return Set.copyOf(byTaskName.keySet());
    }

    Optional<Declared> ofTask(String taskName) {
        return Optional.ofNullable(byTaskName.get(taskName));
    }

    /** Empty if no field has this very object. */
    Optional<Declared> of(Step<?, ?> step) {
        return ofTask(prefix + step.name()).filter(declared -> declared.step() == step);
    }

    /** The name of a step as its author has written it. */
    String nameIn(String taskName) {
        return taskName.startsWith(prefix) ? taskName.substring(prefix.length()) : taskName;
    }

    /** @param holder null for the static fields alone */
    private void search(Class<?> type, Object holder) {
        for (Field field : type.getDeclaredFields()) {
            if (field.getType() == Step.class && (holder != null || Modifier.isStatic(field.getModifiers()))) {
                add(field, holder);
            }
        }
        Stream.concat(Stream.ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()))
                .forEach(above -> search(above, holder));
    }

    private void add(Field field, Object holder) {
        String place = field.getDeclaringClass().getName() + "." + field.getName();
        Type[] types = field.getGenericType() instanceof ParameterizedType step ? step.getActualTypeArguments() : new Type[0];
        if (types.length == 0 || Stream.of(types).anyMatch(type -> type instanceof WildcardType || !Signature.isKnown(type))) {
            throw new IllegalArgumentException("the field " + place + " must be declared as Step<ItsInput, ItsResult>");
        }
        Step<?, ?> step = valueOf(field, holder).orElseThrow(() -> new IllegalArgumentException(
                "the field " + place + " is null; give it its step where it is declared"));
        Declared declared = new Declared(step, prefix + step.name(), new Signature(types[0], types[1]), place);
        Declared other = byTaskName.putIfAbsent(declared.taskName(), declared);
        if (other != null && other.step() != step) {
            throw new IllegalArgumentException(
                    "the fields " + other.field() + " and " + place + " both have a " + step + "; rename one of the steps");
        }
    }

    private static Optional<Step<?, ?>> valueOf(Field field, Object holder) {
        try {
            field.setAccessible(true);
            return Optional.ofNullable((Step<?, ?>) field.get(holder));
        } catch (IllegalAccessException e) {
            throw new IllegalArgumentException("the field " + field + " cannot be read", e);
        }
    }
}
