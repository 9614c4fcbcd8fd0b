package io.lazuli.support.persistence;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * Warns once for each stored class that has {@link UntypedComponents}, and once for each component that a {@link ValueComparison}
 * finds changed. One for each run of an instance. Any thread. The package's classes and fields bound what it remembers.
 */
public final class TypeWarnings {

    private final System.Logger log;
    private final Consumer<String> status;
    private final boolean rejectsChanges;
    private final Map<Class<?>, List<String>> untypedByClass = new ConcurrentHashMap<>();
    /** Fields, and the classes of values that have changed as a whole. */
    private final Set<Object> reported = ConcurrentHashMap.newKeySet();
    private final Set<Class<?>> incomparable = ConcurrentHashMap.newKeySet();

    /**
     * @param status shows one line as the instance's last error
     * @param rejectsChanges whether the role has {@code changed-values = reject}
     */
    public TypeWarnings(System.Logger log, Consumer<String> status, boolean rejectsChanges) {
        this.log = log;
        this.status = status;
        this.rejectsChanges = rejectsChanges;
    }

    /**
     * @param copy what a recovery would make of the value's JSON
     * @throws IllegalArgumentException if the value would come back changed, and the role rejects that
     */
    void check(Class<?> type, Object value, Object copy, int jsonBytes) {
        List<String> untyped = untypedByClass.get(type);
        untyped = untyped != null ? untyped : warnOfUntyped(type);
        List<ValueChange> changes = changes(type, value, copy, jsonBytes);
        for (ValueChange change : changes) {
            if (reported.add(Objects.requireNonNullElse(change.component(), type))) {
                report(type, change, untyped.contains(change.name(type)));
            }
        }
        if (rejectsChanges && !changes.isEmpty()) {
            throw new IllegalArgumentException(changes.getFirst().describe(type) + " (changed-values = reject)");
        }
    }

    private List<String> warnOfUntyped(Class<?> type) {
        List<String> components = UntypedComponents.of(type);
        if (untypedByClass.putIfAbsent(type, components) == null && !components.isEmpty()) {
            log.log(System.Logger.Level.WARNING, type.getName() + " may come back changed after a recovery, because "
                    + String.join(", ", components) + " is declared with Object or the like: a record there comes back as a Map, "
                    + "a Long as an Integer; declare the exact type, or a sealed one");
        }
        return components;
    }

    /** A comparison that fails says nothing about the value, so it never causes a rejection. */
    private List<ValueChange> changes(Class<?> type, Object value, Object copy, int jsonBytes) {
        try {
            return ValueComparison.changes(value, copy, jsonBytes);
        } catch (Exception | LinkageError | AssertionError | StackOverflowError e) {
            if (incomparable.add(type)) {
                log.log(System.Logger.Level.WARNING,
                        type.getName() + " is stored unchecked, because it cannot be compared with its read-back copy: " + e);
            }
            return List.of();
        }
    }

    /** A rejection is reported too, since a rejected snapshot fails nothing else. */
    private void report(Class<?> type, ValueChange change, boolean logged) {
        String message = type.getName() + (rejectsChanges ? " is not stored: " : " changes in a recovery: ")
                + change.describe(type);
        if (!logged || rejectsChanges) {
            log.log(System.Logger.Level.WARNING, message);
        }
        int others = reported.size() - 1;
        status.accept("warning" + (others == 0 ? "" : " (" + others + " more in the log)") + ": " + message);
    }
}
