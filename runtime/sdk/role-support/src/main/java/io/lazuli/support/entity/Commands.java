package io.lazuli.support.entity;

import io.lazuli.support.json.Json;
import io.lazuli.support.json.Subtypes;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * The commands of a role as JSON: an object with the simple name of the class as {@code type}. The constant of an enum is its
 * {@code value}. A string or number stands for itself. Methods throw {@link IllegalArgumentException} with a message for people.
 */
public final class Commands {

    private static final String VALUE = "value";
    private static final ClassValue<Commands> BY_ROLE = new ClassValue<>() {
        @Override
        protected Commands computeValue(Class<?> roleClass) {
            return new Commands(roleClass);
        }
    };

    private final Class<?> base;
    private final SortedMap<String, Class<?>> byName;

    /** Runs no code of the role. */
    public static Commands of(Class<?> roleClass) {
        return BY_ROLE.get(roleClass);
    }

    private Commands(Class<?> roleClass) {
        Type declared = Stream.of(roleClass.getMethods())
                .filter(method -> method.getName().equals("behavior") && method.getParameterCount() == 1 && !method.isBridge())
                .map(method -> ReplyTo.argumentOf(method.getGenericReturnType())).findFirst().orElse(null);
        if (!((declared instanceof ParameterizedType generic ? generic.getRawType() : declared) instanceof Class<?> type)) {
            throw new IllegalArgumentException(roleClass.getName() + " must declare 'Behavior<ItsCommand> behavior' itself");
        }
        this.base = type;
        this.byName = isPlain(type) ? new TreeMap<>() : Subtypes.byName(type);
    }

    /** Sorted. */
    public Set<String> names() {
        return byName.keySet();
    }

    /** The class that {@link #read} needs. */
    public Class<?> typeOf(byte[] command, Json json) {
        if (isPlain(base)) {
            return base;
        }
        return json.typeOf(command).map(byName::get).orElseThrow(
                () -> new IllegalArgumentException("a command is a JSON object whose \"type\" is one of " + names()));
    }

    /** @param replyTo null if the type has no {@code ActorRef} */
    static Object read(byte[] command, Class<?> type, ActorRef<Object> replyTo, Json json) {
        if (!type.isEnum()) {
            return Optional.ofNullable(json.read(command, type, replyTo))
                    .orElseThrow(() -> new IllegalArgumentException("a command cannot be null"));
        }
        Object value = json.read(command, Object.class) instanceof Map<?, ?> object ? object.get(VALUE) : null;
        List<?> constants = List.of(type.getEnumConstants());
        return constants.stream().filter(one -> value == null ? constants.size() == 1 : ((Enum<?>) one).name().equals(value))
                .findFirst().orElseThrow(() -> new IllegalArgumentException("\"value\" must be one of " + constants));
    }

    static byte[] write(Object command, Json json) {
        if (command instanceof Enum<?> constant) {
            return json.write(Map.of(Json.TYPE, constant.getDeclaringClass().getSimpleName(), VALUE, constant.name()), Map.class);
        }
        byte[] plain = json.write(command, command.getClass(), ReplyTo.actorIn(command));
        if (isPlain(command.getClass())) {
            return EntityLimits.message(plain);
        }
        String rest = new String(plain, 1, plain.length - 1, StandardCharsets.UTF_8);
        String typed = "{\"type\":\"" + command.getClass().getSimpleName() + (rest.equals("}") ? "\"" : "\",") + rest;
        return EntityLimits.message(typed.getBytes(StandardCharsets.UTF_8));
    }

    private static boolean isPlain(Class<?> type) {
        return !type.isEnum() && (type.isArray() || type.getName().startsWith("java."));
    }
}
