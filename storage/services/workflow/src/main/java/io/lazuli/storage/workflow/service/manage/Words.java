package io.lazuli.storage.workflow.service.manage;

import com.google.protobuf.ByteString;
import com.google.protobuf.StringValue;
import io.lazuli.api.ApiException;
import io.lazuli.api.ApiJson;
import io.lazuli.api.workflow.WorkflowApi;
import io.lazuli.storage.workflow.EntityIds;
import io.lazuli.storage.workflow.Events;
import io.lazuli.storage.workflow.client.Selection;
import io.lazuli.storage.workflow.rows.Phase;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the texts of requests. Wrong input is an {@link ApiException} 400. */
final class Words {

    private static final int MAX_QUOTED_CHARS = 40;

    private Words() {}

    /** The choices that the texts name, in any letter case. One text may name several, with commas between them. */
    static <T> Set<T> chosen(String what, List<String> texts, List<T> choices, Function<T, String> word) {
        return texts.stream().flatMap(text -> Stream.of(text.split(",", -1))).map(String::strip)
                .map(text -> choices.stream().filter(choice -> word.apply(choice).equalsIgnoreCase(text)).findAny().orElseThrow(
                        () -> ApiException.invalid(what + " is one of "
                        + choices.stream().map(word).collect(Collectors.joining(", "))
                                + ", not " + quoted(text))))
                .collect(Collectors.toSet());
    }

    /** All of the choices if there is no text. */
    static Set<Phase> phases(String what, List<String> texts, List<Phase> choices) {
        return texts.isEmpty() ? Set.copyOf(choices) : chosen(what, texts, choices, Phase::word);
    }

    /** From texts of the form KEY=VALUE. */
    static Map<String, String> tags(List<String> texts) {
        Map<String, String> tags = new HashMap<>();
        for (String text : texts) {
            int mark = text.indexOf('=');
            if (mark < 1) {
                throw ApiException.invalid("a tag has the form KEY=VALUE, unlike " + quoted(text));
            }
            tags.put(text.substring(0, mark), text.substring(mark + 1));
        }
        return tags;
    }

    /** A key with two values is refused. To keep one of them would select more than was asked for. */
    static Selection selection(WorkflowApi.Filter filter, Set<Phase> phases) {
        Map<String, String> tags = tags(filter.tags());
        if (tags.size() > WorkflowApi.MAX_FILTER_TAGS) {
            throw ApiException.invalid("a search has at most " + WorkflowApi.MAX_FILTER_TAGS + " tags, not " + tags.size());
        }
        if (tags.size() < Set.copyOf(filter.tags()).size()) {
            throw ApiException.invalid("a workflow must have all tags of a search, so no key can have two values");
        }
        return new Selection(phases, Objects.requireNonNullElse(filter.fromMillis(), 0L),
                Objects.requireNonNullElse(filter.toMillis(), Selection.END_OF_TIME), filter.prefix(), filter.name(), tags,
                Optional.empty());
    }

    /** Its first @ may be missing. */
    static String entityId(String text) {
        String id = EntityIds.normalized(text);
        if (!EntityIds.isWellFormed(id)) {
            throw ApiException.invalid("the id of a durable entity has the form @name@key, unlike " + quoted(text));
        }
        return id;
    }

    /** How the ids of a list begin. Both texts may be empty. */
    static String entityPrefix(String name, String prefix) {
        if (!name.isEmpty() && !prefix.isEmpty()) {
            throw ApiException.invalid("give a name or a prefix, not both; a prefix such as @name@k includes the name");
        }
        if (name.lastIndexOf('@') > 0) {
            throw ApiException.invalid("the name of a durable entity has no @, unlike " + quoted(name) + "; give it as a prefix");
        }
        return name.isEmpty() ? prefix : name + "@";
    }

    /** Empty for an empty body. */
    static Optional<StringValue> payload(byte[] body) {
        ByteString bytes = ByteString.copyFrom(body);
        if (!bytes.isValidUtf8()) {
            throw ApiException.invalid("a payload is text in UTF-8; convert it, or encode it as Base64");
        }
        return bytes.isEmpty() ? Optional.empty() : Optional.of(Events.text(bytes.toStringUtf8()));
    }

    /** As a JSON string, because SDKs and roles parse what they get. Empty if there is no reason. */
    static Optional<StringValue> reason(WorkflowApi.Remark remark) {
        return remark.reason().isEmpty() ? Optional.empty()
                : Optional.of(Events.text(ApiJson.object().textNode(remark.reason()).toString()));
    }

    private static String quoted(String text) {
        return "'" + Events.shortened(text, MAX_QUOTED_CHARS) + "'";
    }
}
