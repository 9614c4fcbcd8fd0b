package io.lazuli.samples.teamsite.lists;

import io.lazuli.samples.teamsite.base.Json;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Map;

/** @param cells the stored value of each column that is not empty, by the column's id */
public record Row(long id, long listId, Map<Long, String> cells, boolean deleted) {

    public String value(Column column) {
        return cells.getOrDefault(column.id(), "");
    }

    static Row read(ResultSet row, int number) throws SQLException {
        return new Row(
                row.getLong("id"), row.getLong("list_id"), Json.textsById(row.getString("cells")), row.getBoolean("deleted"));
    }
}
