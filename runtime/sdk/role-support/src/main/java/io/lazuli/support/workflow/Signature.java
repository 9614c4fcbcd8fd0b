package io.lazuli.support.workflow;

import io.lazuli.role.WorkflowRole;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.util.List;
import java.util.stream.Stream;

/** The types of the input and the result of a workflow or a step. */
public record Signature(Type input, Type result) {

    private static final ClassValue<Signature> BY_ROLE = new ClassValue<>() {
        @Override
        protected Signature computeValue(Class<?> role) {
            Type[] arguments = argumentsOf(role);
            if (arguments.length == 0 || !Stream.of(arguments).allMatch(Signature::isKnown)) {
                throw new IllegalArgumentException(role.getName() + " must implement WorkflowRole<ItsInput, ItsResult>");
            }
            return new Signature(arguments[0], arguments[1]);
        }
    };

    /**
     * Runs no code of the role.
     *
     * @throws IllegalArgumentException if the class does not name both types
     */
    public static Signature of(Class<?> role) {
        return BY_ROLE.get(role);
    }

    /** Whether it has no type variable. */
    static boolean isKnown(Type type) {
        return switch (type) {
            case ParameterizedType generic -> Stream.of(generic.getActualTypeArguments()).allMatch(Signature::isKnown);
            case GenericArrayType array -> isKnown(array.getGenericComponentType());
            default -> !(type instanceof TypeVariable<?>);
        };
    }

    /** Those that the type gives to {@link WorkflowRole}, perhaps through its supertypes. Empty if it gives none. */
    private static Type[] argumentsOf(Type type) {
        Class<?> raw = (Class<?>) (type instanceof ParameterizedType generic ? generic.getRawType() : type);
        Type[] given = type instanceof ParameterizedType generic ? generic.getActualTypeArguments() : new Type[0];
        if (raw == WorkflowRole.class) {
            return given;
        }
        Type[] inherited = Stream.concat(Stream.of(raw.getGenericInterfaces()), Stream.ofNullable(raw.getGenericSuperclass()))
                .map(Signature::argumentsOf).filter(found -> found.length > 0).findFirst()
                .orElse(new Type[0]);
        for (int i = 0; i < inherited.length; i++) {
            int place = List.<Type>of(raw.getTypeParameters()).indexOf(inherited[i]);
            inherited[i] = place >= 0 && place < given.length ? given[place] : inherited[i];
        }
        return inherited;
    }
}
