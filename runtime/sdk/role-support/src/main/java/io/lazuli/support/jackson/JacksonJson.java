package io.lazuli.support.jackson;

import com.fasterxml.jackson.annotation.JsonAutoDetect;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.annotation.PropertyAccessor;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.exc.ValueInstantiationException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.type.TypeFactory;
import com.fasterxml.jackson.databind.util.LRUMap;
import com.fasterxml.jackson.databind.util.LookupCache;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import io.lazuli.role.EntityRef;
import io.lazuli.support.json.Json;
import java.io.IOException;
import java.lang.reflect.Type;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.pekko.actor.typed.ActorRef;

/** The stored form of role objects, so its settings never change. It has to work with every Jackson from 2.15 on. */
public final class JacksonJson implements Json {

    private static final int MAX_CACHED_TYPES = 200;

    private final ObjectMapper mapper;
    private final Map<Type, ObjectReader> readers = new ConcurrentHashMap<>();
    private final Map<Type, ObjectWriter> writers = new ConcurrentHashMap<>();
    /** Null until it is needed. Two threads may each make one. */
    private volatile ObjectMapper ordering;

    /**
     * @param loader of the role's classes
     * @param entities makes the reference to a role's key
     */
    public JacksonJson(ClassLoader loader, BiFunction<String, String, EntityRef<?>> entities) {
        // The default cache is static, and would keep the classes of ended runs.
        LookupCache<Object, JavaType> types = new LRUMap<>(MAX_CACHED_TYPES, MAX_CACHED_TYPES);
        mapper = JsonMapper.builder()
                .typeFactory(TypeFactory.defaultInstance().withCache(types).withClassLoader(loader))
                .annotationIntrospector(new SealedTypes())
                .visibility(PropertyAccessor.FIELD, JsonAutoDetect.Visibility.ANY)
                .addModules(new JavaTimeModule(), new Jdk8Module(), new References(text -> reference(text, entities)))
                .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES, DeserializationFeature.ACCEPT_FLOAT_AS_INT,
                        DeserializationFeature.ADJUST_DATES_TO_CONTEXT_TIME_ZONE)
                .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS, DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
                .disable(SerializationFeature.FAIL_ON_EMPTY_BEANS, SerializationFeature.WRITE_DATES_AS_TIMESTAMPS,
                        SerializationFeature.WRITE_DURATIONS_AS_TIMESTAMPS)
                .enable(SerializationFeature.WRITE_DATES_WITH_ZONE_ID)
                .disable(MapperFeature.USE_GETTERS_AS_SETTERS)
                .build();
        mapper.configOverride(ActorRef.class)
                .setIncludeAsProperty(JsonInclude.Value.construct(JsonInclude.Include.NON_EMPTY, null));
        for (Class<?> collection : List.of(List.class, Set.class, Map.class)) {
            mapper.configOverride(collection).setSetterInfo(JsonSetter.Value.forValueNulls(Nulls.AS_EMPTY));
        }
    }

    @Override
    public byte[] write(Object value, Type declared, Object replyTo) {
        try {
            ObjectWriter writer = cached(writers, declared, type -> mapper.writerFor(mapper.constructType(type)));
            return (replyTo == null ? writer : writer.withAttribute(References.REPLY_TO, replyTo)).writeValueAsBytes(value);
        } catch (IOException e) {
            throw refusal(e);
        }
    }

    @Override
    public Object read(byte[] json, Type declared, Object replyTo) {
        ObjectReader reader = cached(readers, declared, type -> mapper.readerFor(mapper.constructType(type)));
        return read(replyTo == null ? reader : reader.withAttribute(References.REPLY_TO, replyTo), json);
    }

    @Override
    public Object readInOrder(byte[] json, Type declared) {
        if (ordering == null) {
            ordering = mapper.copy()
                    .registerModule(new SimpleModule("ordered sets").addAbstractTypeMapping(Set.class, LinkedHashSet.class));
        }
        return read(ordering.readerFor(ordering.constructType(declared)), json);
    }

    private static <T> T cached(Map<Type, T> cache, Type type, Function<Type, T> maker) {
        T value = cache.get(type);
        if (value == null) {
            value = maker.apply(type);
            if (cache.size() < MAX_CACHED_TYPES) {
                cache.put(type, value);
            }
        }
        return value;
    }

    private static Object read(ObjectReader reader, byte[] json) {
        try {
            return reader.readValue(json);
        } catch (IOException e) {
            throw refusal(e);
        }
    }

    @Override
    public Optional<String> typeOf(byte[] json) {
        try (JsonParser parser = mapper.createParser(json)) {
            Optional<String> type = typeIn(parser);
            if (type.isEmpty()) {
                // This refuses what is no JSON at all.
                read(json, Object.class);
            }
            return type;
        } catch (IOException e) {
            throw refusal(e);
        }
    }

    /** As {@link #typeOf}, but empty for whatever is no single object. It makes no objects of the other components. */
    public static Optional<String> typeIn(JsonParser parser) throws IOException {
        if (parser.nextToken() != JsonToken.START_OBJECT) {
            return Optional.empty();
        }
        String type = null;
        for (String name = parser.nextFieldName(); name != null; name = parser.nextFieldName()) {
            boolean text = parser.nextToken() == JsonToken.VALUE_STRING;
            if (name.equals(TYPE)) {
                type = text ? parser.getText() : null;
            }
            parser.skipChildren();
        }
        return parser.nextToken() == null ? Optional.ofNullable(type) : Optional.empty();
    }

    private static EntityRef<?> reference(String text, BiFunction<String, String, EntityRef<?>> entities) {
        String[] parts = text.split("/", 2);
        if (parts.length < 2) {
            throw new IllegalArgumentException("a reference is written \"ROLE/KEY\"");
        }
        return entities.apply(parts[0], parts[1]);
    }

    private static IllegalArgumentException refusal(IOException e) {
        String message = e instanceof JsonProcessingException json ? json.getOriginalMessage() : e.getMessage();
        if (e instanceof ValueInstantiationException && e.getCause() instanceof IllegalArgumentException checked) {
            // A constructor's own words are meant for the sender, who does not know the class.
            message = Objects.requireNonNullElse(checked.getMessage(), message);
        }
        String path = e instanceof JsonMappingException mapping ? mapping.getPath().stream()
                .map(step -> Objects.requireNonNullElse(step.getFieldName(), String.valueOf(step.getIndex())))
                .collect(Collectors.joining(".")) : "";
        return new IllegalArgumentException(path.isEmpty() ? message : "'" + path + "': " + message, e);
    }
}
