package io.lazuli.samples.teamsite.lists;

import io.lazuli.samples.teamsite.base.Typed;
import io.lazuli.samples.teamsite.items.Item;
import java.util.List;

/** A row as a table or a card shows it. The cells are those of all columns but the title. */
public record Line(Row row, String title, String url, List<Cell> cells) {

    private static final int MAX_CELL_LENGTH = 200;

    public record Cell(Column column, Labels.Shown shown) {

        public String alignment() {
            return column.type().isNumeric() ? "number" : "";
        }
    }

    static Line of(TeamList list, Row row, Labels labels) {
        return new Line(row, row.value(list.title()), Item.Kind.ROW.url(list.site(), row.id()),
                list.columns().stream().skip(1).map(column -> new Cell(column, labels.shown(column,
                        column.type() == ColumnType.LONG_TEXT ? Typed.shortened(row.value(column), MAX_CELL_LENGTH)
                                : row.value(column)))).toList());
    }

    /** The few cells that have room on a card. */
    public List<Cell> summary(long withoutColumnId) {
        return cells.stream().filter(cell -> !cell.shown().text().isEmpty() && cell.column().id() != withoutColumnId
                && cell.column().type() != ColumnType.LONG_TEXT).limit(4).toList();
    }
}
