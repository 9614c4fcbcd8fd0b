package io.lazuli.support.persistence;

import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Warns once for each stored class that has {@link UntypedComponents}. One for each run of an instance. Any thread. */
public final class TypeWarnings {

    private final System.Logger log;
    /** Bounded by the classes of the package. */
    private final Set<Class<?>> checked = ConcurrentHashMap.newKeySet();

    public TypeWarnings(System.Logger log) {
        this.log = log;
    }

    void check(Class<?> type) {
        List<String> components = checked.add(type) ? UntypedComponents.of(type) : List.of();
        if (!components.isEmpty()) {
            log.log(System.Logger.Level.WARNING, type.getName() + " may come back changed after a recovery, because "
                    + String.join(", ", components) + " is declared with Object or the like: a record there comes back as a Map, "
                    + "a Long as an Integer; declare the exact type, or a sealed one");
        }
    }
}
