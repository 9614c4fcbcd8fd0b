package io.lazuli.support.jackson;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.KeyDeserializer;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
import io.lazuli.role.EntityRef;
import java.io.IOException;
import java.util.function.Function;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;

/** An {@link EntityRef} is {@code "role/key"}. The {@code ActorRef} for a command's answer is left out, and any other refused. */
final class References extends SimpleModule {

    /** The attribute that holds the {@code ActorRef} for the answer. */
    static final String REPLY_TO = "replyTo";

    References(Function<String, EntityRef<?>> entities) {
        addSerializer(EntityRef.class, ToStringSerializer.instance);
        addDeserializer(EntityRef.class, new JsonDeserializer<EntityRef<?>>() {
            @Override
            public EntityRef<?> deserialize(JsonParser parser, DeserializationContext context) throws IOException {
                return entities.apply(context.readValue(parser, String.class));
            }
        });
        addKeyDeserializer(EntityRef.class, new KeyDeserializer() {
            @Override
            public Object deserializeKey(String key, DeserializationContext context) {
                return entities.apply(key);
            }
        });
        addSerializer(ActorRef.class, new JsonSerializer<Object>() {
            @Override
            public boolean isEmpty(SerializerProvider provider, Object actor) {
                return actor == provider.getAttribute(REPLY_TO);
            }

            @Override
            public void serialize(Object actor, JsonGenerator out, SerializerProvider provider) throws IOException {
                throw JsonMappingException.from(out, "an ActorRef cannot leave its process; use an EntityRef");
            }
        });
        addDeserializer(ActorRef.class, new Supplied<>(context -> (ActorRef<?>) context.getAttribute(REPLY_TO)));
        addDeserializer(Done.class, new Supplied<>(context -> Done.getInstance()));
    }

    /** Whatever the JSON says, and also if it says nothing. */
    private static final class Supplied<T> extends JsonDeserializer<T> {

        private final Function<DeserializationContext, T> value;

        Supplied(Function<DeserializationContext, T> value) {
            this.value = value;
        }

        @Override
        public T deserialize(JsonParser parser, DeserializationContext context) throws IOException {
            parser.skipChildren();
            return value.apply(context);
        }

        @Override
        public T getNullValue(DeserializationContext context) {
            return value.apply(context);
        }
    }
}
