package io.lazuli.samples.teamsite.rules;

import io.lazuli.samples.teamsite.base.Db;
import io.lazuli.samples.teamsite.base.Json;
import io.lazuli.samples.teamsite.items.ItemEvents;
import io.lazuli.samples.teamsite.people.Actor;
import java.nio.charset.StandardCharsets;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * What one rule does about one change.
 *
 * @param key random; the ids of its webhooks are made from it
 * @param ruleId 0 if the rule was deleted
 * @param content the item as the change has left it, or as it was at the end of the last approval, with the values set since
 * @param position the index of the next action
 * @param verdict of its last approval
 * @param notes what it has done, as sentences that all members may read
 */
record Run(long id, String key, long siteId, long ruleId, long itemId, Design design, ItemEvents.Kind event, Actor author,
        OffsetDateTime startedAt, Content content, int position, Verdict verdict, Outcome outcome, List<String> notes,
        String webhookBody, String webhookProblem) {

    enum Outcome { RUNNING, DONE, FAILED, STOPPED }

    static Run read(ResultSet row, int number) throws SQLException {
        return new Run(row.getLong("id"), row.getString("key"), row.getLong("site_id"), row.getLong("rule_id"),
                row.getLong("item_id"), Json.read(row.getString("design"), Design.class),
                ItemEvents.Kind.valueOf(row.getString("event")),
                new Actor(row.getString("author_id"), row.getString("author_name")),
                row.getObject("started_at", OffsetDateTime.class), Json.read(row.getString("content"), Content.class),
                row.getInt("position"), Verdict.valueOf(row.getString("verdict")), Outcome.valueOf(row.getString("outcome")),
                Db.texts(row, "notes"), row.getString("webhook_body"), row.getString("webhook_problem"));
    }

    boolean isOpen() {
        return outcome == Outcome.RUNNING;
    }

    /** Empty after the last one. */
    Optional<Action> action() {
        return design.actions().stream().skip(position).findFirst();
    }

    /** It depends on the body, since a run that is restored from a backup can come to another end. */
    String webhookId() {
        return UUID.nameUUIDFromBytes((key + "-" + position + "-" + webhookBody).getBytes(StandardCharsets.UTF_8)).toString();
    }

    String quotedName() {
        return "“" + design.name() + "”";
    }
}
