package io.lazuli.meter.bill;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import io.lazuli.meter.Inputs;
import io.lazuli.meter.MeterException;
import io.lazuli.service.usage.Owner;
import java.util.Map;
import java.util.Optional;

/**
 * Whom a report or a budget covers: all owners (empty text), one owner, those of a project ({@code project/shop}), or those with
 * a tag ({@code team=shop}).
 */
public record Scope(@JsonValue String text) {
    public static final Scope ALL = new Scope("");

    static final String PROJECT = "project/";

    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    public Scope {
        if (text.contains("=")) {
            Map.Entry<String, String> tag = Tags.parse(text);
            text = tag.getKey() + "=" + tag.getValue();
        } else if (!text.isEmpty() && !text.matches(PROJECT + "[a-z0-9-]+( \\(removed\\))?")) {
            text = Inputs.owner(text).toString();
        }
    }

    public Optional<Owner> owner() {
        return text.isEmpty() || isTag() || project().isPresent() ? Optional.empty() : Optional.of(Owner.parse(text));
    }

    public Optional<String> project() {
        return text.startsWith(PROJECT) && !isTag() ? Optional.of(text.substring(PROJECT.length())) : Optional.empty();
    }

    private boolean isTag() {
        return text.contains("=");
    }

    /** Refuses the wide scopes that an empty shell variable yields: all owners, and those without a tag. */
    public void requireValueForStop() {
        if (text.matches("([^=]*=)?")) {
            throw MeterException.invalid("the scope '" + text + "' has no value, so the budget could stop any deployment; "
                    + "if that is meant, set the scope with --no-stop first, then --stop without --for");
        }
    }

    /** A tag with an empty value covers those that lack it. */
    public boolean covers(String owner, String project, Map<String, String> tags) {
        int equals = text.indexOf('=');
        return equals < 0 ? text.isEmpty() || text.equals(owner) || text.equals(PROJECT + project)
                : tags.getOrDefault(text.substring(0, equals), "").equals(text.substring(equals + 1));
    }
}
