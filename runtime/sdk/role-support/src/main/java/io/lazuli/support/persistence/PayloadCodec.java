package io.lazuli.support.persistence;

import io.lazuli.role.EventUpgrade;
import io.lazuli.role.StoredEvent;
import io.lazuli.support.json.Json;
import io.lazuli.support.link.JournalEntry.Payload;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.serialization.Serialization;
import org.apache.pekko.serialization.SerializationExtension;
import org.apache.pekko.serialization.Serializer;
import org.apache.pekko.serialization.Serializers;

/** Turns a role's events, snapshots and states into what is stored, and back. Safe for any thread. */
public final class PayloadCodec {

    /** Pekko's own serializers write these. They are not asked about a role's classes, since they would keep them forever. */
    private static final Set<Class<?>> PLAIN = Set.of(String.class, Long.class, Integer.class, Boolean.class, byte[].class);
    private static final List<Class<?>> CONTAINERS = List.of(List.class, Set.class, Map.class, Optional.class);

    private final Serialization serialization;
    private final Supplier<Json> json;
    private final Object role;
    private final TypeWarnings warnings;

    /** @param role an object of the role's class, which may be an {@link EventUpgrade} */
    public PayloadCodec(ActorSystem<?> system, Supplier<Json> json, Object role, TypeWarnings warnings) {
        this.serialization = SerializationExtension.get(system);
        this.json = json;
        this.role = role;
        this.warnings = warnings;
    }

    /** What could not be read again is refused now, and not at the next recovery. What would change is warned of or refused. */
    Payload write(Object value) {
        if (PLAIN.contains(value.getClass()) || value.getClass().getName().startsWith("org.apache.pekko.")) {
            Serializer serializer = serialization.findSerializerFor(value);
            return new Payload(
                    serializer.identifier(), Serializers.manifestFor(serializer, value), serialization.serialize(value).get());
        }
        Class<?> type = typeOf(value);
        try {
            byte[] bytes = json.get().write(value, type);
            Object again = json.get().read(bytes, type);
            if ((CONTAINERS.contains(type) || type.getTypeParameters().length > 0) && !value.equals(again)) {
                throw new IllegalArgumentException("its elements would lose their class; put it into a record");
            }
            warnings.check(type, value, again, bytes.length);
            return new Payload(Payload.JSON, type.getName(), bytes);
        } catch (RuntimeException | LinkageError | StackOverflowError e) {
            throw new IllegalArgumentException(type.getName() + " cannot be stored as JSON: " + reason(e), e);
        }
    }

    /** @param what such as {@code event 7}, for the message of a failure */
    Object read(Payload payload, String what) {
        try {
            return payload.serializerId() == Payload.JSON ? fromJson(payload.manifest(), payload.bytes())
                    : serialization.deserialize(payload.bytes(), payload.serializerId(), payload.manifest()).get();
        } catch (Exception | LinkageError e) {
            throw new IllegalStateException("cannot read " + what + " (" + payload.manifest() + "): " + reason(e), e);
        }
    }

    @SuppressWarnings("unchecked")
    private Object fromJson(String type, byte[] bytes) throws ClassNotFoundException {
        if (role instanceof EventUpgrade rules && json.get().read(bytes, Object.class) instanceof Map<?, ?> components) {
            StoredEvent stored = new StoredEvent(type, (Map<String, Object>) components);
            StoredEvent upgraded = rules.upgrade(stored);
            if (upgraded != stored) {
                return json.get().read(json.get().write(upgraded.components(), Map.class), load(upgraded.type()));
            }
        }
        return json.get().read(bytes, load(type));
    }

    private Class<?> load(String type) throws ClassNotFoundException {
        return Class.forName(type, false, role.getClass().getClassLoader());
    }

    private static Class<?> typeOf(Object value) {
        return publicTypeOf(value instanceof Enum<?> constant ? constant.getDeclaringClass() : value.getClass());
    }

    /** The classes behind {@code List.of} and its like cannot be made by others. */
    static Class<?> publicTypeOf(Class<?> type) {
        return Modifier.isPublic(type.getModifiers()) ? type
                : CONTAINERS.stream().filter(container -> container.isAssignableFrom(type)).findFirst().orElse(type);
    }

    private static String reason(Throwable failure) {
        return switch (failure) {
            case ClassNotFoundException missing ->
                    "the package has no class " + missing.getMessage() + "; an EventUpgrade can name another";
            case IllegalArgumentException refused -> refused.getMessage();
            default -> failure.toString();
        };
    }
}
