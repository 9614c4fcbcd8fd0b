package io.lazuli.cli.importing;

import java.util.List;

/**
 * What an import has done.
 *
 * @param table that was made of a CSV file; empty for a dump
 * @param notes what was left out or assumed, in sentences
 */
public record Imported(String format, String table, long rows, List<Column> columns, List<String> notes) {

    /** A column that was made of a CSV file. */
    public record Column(String name, String type) {}
}
