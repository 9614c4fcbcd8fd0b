package io.lazuli.support.entity;

import io.lazuli.role.EntityException;
import io.lazuli.role.EntityException.Reason;
import io.lazuli.support.json.Json;
import io.lazuli.support.link.Reply;
import io.lazuli.support.link.RequestException;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.WildcardType;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.pattern.StatusReply;

/**
 * The {@code ActorRef} of a command, and how its answer becomes JSON.
 *
 * @param valueType of the answer, or of the value in its {@code StatusReply}
 */
record ReplyTo(Field field, boolean withStatus, Type valueType) {

    private static final ClassValue<Optional<ReplyTo>> BY_COMMAND = new ClassValue<>() {
        @Override
        protected Optional<ReplyTo> computeValue(Class<?> command) {
            return Stream.<Class<?>>iterate(command, Objects::nonNull, Class::getSuperclass)
                    .flatMap(type -> Stream.of(type.getDeclaredFields()))
                    .filter(field -> field.getType() == ActorRef.class && !Modifier.isStatic(field.getModifiers()))
                    .findFirst().map(ReplyTo::in);
        }
    };

    static Optional<ReplyTo> of(Class<?> command) {
        return BY_COMMAND.get(command);
    }

    /** Null if the command has none. */
    @SuppressWarnings("unchecked")
    static ActorRef<Object> actorIn(Object command) {
        try {
            Optional<ReplyTo> replyTo = of(command.getClass());
            return replyTo.isEmpty() ? null : (ActorRef<Object>) replyTo.get().field().get(command);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Empty unless the answer is an error reply. */
    static Optional<Reply.Result> refusal(Object answer) {
        return answer instanceof StatusReply<?> status && status.isError()
                ? Optional.of(Reply.Result.failed(Reason.REFUSED, RequestException.messageOf(status.getError())))
                : Optional.empty();
    }

    Reply.Result write(Object answer, Json json) {
        Optional<Reply.Result> refusal = refusal(answer);
        if (refusal.isPresent()) {
            return refusal.get();
        }
        try {
            Object value = answer instanceof StatusReply<?> status ? status.getValue() : answer;
            return Reply.Result.of(EntityLimits.message(json.write(value, valueType)));
        } catch (RuntimeException | StackOverflowError e) {
            return Reply.Result.failed(Reason.FAILED, "the command is handled, but its answer has no JSON: " + e.getMessage());
        }
    }

    /** @throws EntityException unless the result is an answer of this type */
    Object read(Reply.Result result, Json json) {
        if (withStatus && result.failure().equals(Optional.of(Reason.REFUSED))) {
            return StatusReply.error(result.text());
        }
        byte[] answer = result.orThrow();
        try {
            Object value = json.read(answer, valueType);
            return withStatus ? StatusReply.success(value) : value;
        } catch (IllegalArgumentException e) {
            throw new EntityException(Reason.FAILED, "the command is handled, but its answer cannot be read: " + e.getMessage());
        }
    }

    private static ReplyTo in(Field field) {
        field.setAccessible(true);
        Type answer = argumentOf(field.getGenericType());
        boolean withStatus = answer instanceof ParameterizedType generic && generic.getRawType() == StatusReply.class;
        return new ReplyTo(field, withStatus, withStatus ? argumentOf(answer) : answer);
    }

    static Type argumentOf(Type type) {
        Type argument = type instanceof ParameterizedType generic ? generic.getActualTypeArguments()[0] : Object.class;
        return argument instanceof WildcardType wildcard && wildcard.getLowerBounds().length > 0
                ? wildcard.getLowerBounds()[0] : argument;
    }
}
