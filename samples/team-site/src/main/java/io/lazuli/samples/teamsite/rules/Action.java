package io.lazuli.samples.teamsite.rules;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import io.lazuli.samples.teamsite.lists.Column;
import io.lazuli.samples.teamsite.lists.ColumnType;

/** One thing that a rule does. */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "kind")
@JsonSubTypes({
    @JsonSubTypes.Type(name = "ask", value = Action.Ask.class),
    @JsonSubTypes.Type(name = "set", value = Action.SetValue.class),
    @JsonSubTypes.Type(name = "notify", value = Action.Notify.class),
    @JsonSubTypes.Type(name = "webhook", value = Action.Webhook.class)})
public sealed interface Action {

    When when();

    /** @param reminder the time between two reminders; its amount is 0 if there are none */
    record Ask(When when, Who who, Span deadline, Span reminder) implements Action {}

    /** @param value in its stored form; empty to empty the cell */
    record SetValue(When when, long columnId, String value) implements Action {

        /** In a column of dates, it stands for the day on which the action runs. */
        static final String TODAY = "today";

        boolean isToday(Column column) {
            return column.type() == ColumnType.DATE && value.equals(TODAY);
        }
    }

    /** @param message may be empty */
    record Notify(When when, Who who, String message) implements Action {}

    /** Only owners may see the address, since it often has a secret. */
    record Webhook(When when, String address) implements Action {}
}
