package io.lazuli.meter;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.core.StreamWriteFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.lazuli.kernel.files.UncheckedIo;
import java.math.BigDecimal;

/** The JSON form of records, in documents and webhooks. Decimals are strings, so that no reader rounds them. */
public final class MeterJson {
    private static final JsonMapper MAPPER = JsonMapper.builder()
            .withConfigOverride(BigDecimal.class, type -> type.setFormat(JsonFormat.Value.forShape(JsonFormat.Shape.STRING)))
            .enable(StreamWriteFeature.WRITE_BIGDECIMAL_AS_PLAIN)
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .defaultPropertyInclusion(JsonInclude.Value.construct(JsonInclude.Include.NON_NULL, JsonInclude.Include.NON_NULL))
            .build();

    private MeterJson() {}

    public static String write(Object value) {
        return UncheckedIo.get(() -> MAPPER.writeValueAsString(value));
    }

    public static <T> T read(String text, Class<T> type) {
        return UncheckedIo.get(() -> MAPPER.readValue(text, type));
    }
}
