package io.lazuli.role;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * An event, snapshot or state as it is stored. Immutable: the methods return changed copies.
 *
 * @param type the name of its class, as {@link Class#getName} gave it
 * @param components JSON values: strings, numbers, booleans, null, lists and maps
 */
public record StoredEvent(String type, Map<String, Object> components) {

    /** Copies the map. */
    public StoredEvent {
        components = Collections.unmodifiableMap(new LinkedHashMap<>(components));
    }

    /** The same components, to be read as another class. */
    public StoredEvent as(Class<?> other) {
        return new StoredEvent(other.getName(), components);
    }

    /** Adds or replaces a component. The value may be anything that an event can hold. */
    public StoredEvent with(String name, Object value) {
        Map<String, Object> changed = new LinkedHashMap<>(components);
        changed.put(name, value);
        return new StoredEvent(type, changed);
    }

    /** Gives a component its new name. An event that lacks the old name stays as it is. */
    public StoredEvent renamed(String oldName, String newName) {
        if (!components.containsKey(oldName)) {
            return this;
        }
        Map<String, Object> changed = new LinkedHashMap<>(components);
        changed.put(newName, changed.remove(oldName));
        return new StoredEvent(type, changed);
    }
}
