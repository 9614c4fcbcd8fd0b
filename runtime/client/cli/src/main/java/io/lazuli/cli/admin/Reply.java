package io.lazuli.cli.admin;

import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.lazuli.api.QuickJson;
import io.lazuli.cli.terminal.CliException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * An answer of the management API, or a part of it. Commands read the record. They print the JSON, which has the fields of newer
 * nodes too.
 */
public record Reply<R>(R value, @JsonValue JsonNode json) {

    /** A missing field is empty in the record, and so are all if the JSON is missing. */
    public static <R> Reply<R> read(JsonNode json, Class<R> type) {
        try {
            return new Reply<>(QuickJson.read(json.isObject() ? json : JsonNodeFactory.instance.objectNode(), type), json);
        } catch (UncheckedIOException e) {
            throw new CliException("the cloud sent an answer that this program cannot read: "
                    + String.valueOf(e.getCause().getMessage()).lines().findFirst().orElse(""));
        }
    }

    /** The elements of a list, which the record's accessor and the name of the field both mean. */
    public <E> List<Reply<E>> elements(Function<R, List<E>> accessor, String field) {
        List<E> values = accessor.apply(value);
        return IntStream.range(0, values.size()).mapToObj(i -> new Reply<>(values.get(i), json.required(field).get(i))).toList();
    }

    public static <E> List<E> values(List<Reply<E>> replies) {
        return replies.stream().map(Reply::value).toList();
    }
}
