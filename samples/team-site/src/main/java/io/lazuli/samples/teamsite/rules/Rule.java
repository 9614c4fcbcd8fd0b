package io.lazuli.samples.teamsite.rules;

import io.lazuli.samples.teamsite.base.Json;
import io.lazuli.samples.teamsite.items.ItemEvents;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;

/** @param listId {@link ItemEvents#LIBRARY} for a rule on documents */
public record Rule(long id, long listId, boolean enabled, Instant enabledAt, Design design) {

    static Rule read(ResultSet row, int number) throws SQLException {
        return new Rule(row.getLong("id"), row.getLong("list_id"), row.getBoolean("enabled"),
                row.getTimestamp("enabled_at").toInstant(), Json.read(row.getString("design"), Design.class));
    }
}
