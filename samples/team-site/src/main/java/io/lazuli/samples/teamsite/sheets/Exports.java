package io.lazuli.samples.teamsite.sheets;

import io.lazuli.samples.teamsite.base.Refusal;
import io.lazuli.samples.teamsite.customers.CardWriter;
import io.lazuli.samples.teamsite.customers.Customers;
import io.lazuli.samples.teamsite.lists.Cells;
import io.lazuli.samples.teamsite.lists.Column;
import io.lazuli.samples.teamsite.lists.ColumnType;
import io.lazuli.samples.teamsite.lists.Labels;
import io.lazuli.samples.teamsite.lists.Row;
import io.lazuli.samples.teamsite.lists.TeamList;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.springframework.stereotype.Service;

/** Writes rows as a file that an import reads back to the same values. */
@Service
public final class Exports {
    public enum Format {
        XLSX("xlsx", "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet"),
        CSV("csv", "text/csv; charset=utf-8"),
        CSV_SEMICOLONS("csv", "text/csv; charset=utf-8"),
        VCARD("vcf", "text/vcard; charset=utf-8");

        private final String extension;
        private final String contentType;

        Format(String extension, String contentType) {
            this.extension = extension;
            this.contentType = contentType;
        }

        String fileName(String name) {
            return name + "." + extension;
        }

        String contentType() {
            return contentType;
        }
    }

    private final Cells cells;

    public Exports(Cells cells) {
        this.cells = cells;
    }

    /** @param batches hands all rows to its argument, some at a time */
    void write(TeamList list, Consumer<Consumer<List<Row>>> batches, Format format, OutputStream out) throws IOException {
        Output output = switch (format) {
            case XLSX -> new XlsxOutput(out, list);
            case CSV, CSV_SEMICOLONS -> {
                CsvOutput csv = new CsvOutput(out, format == Format.CSV_SEMICOLONS);
                csv.writeTexts(list.columns().stream().map(Column::name));
                yield csv;
            }
            case VCARD -> {
                if (!list.purpose().equals(Customers.CONTACTS)) {
                    throw Refusal.invalid("Only contacts can be exported as vCards.");
                }
                yield (contacts, rows) -> CardWriter.write(contacts, rows, out);
            }
        };
        batches.accept(rows -> {
            try {
                output.write(list, texts(list, rows, format != Format.VCARD));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
        output.finish();
    }

    /** @param exact whether a row or file gets its id where its name alone would not find it again */
    private List<Map<Long, String>> texts(TeamList list, List<Row> rows, boolean exact) {
        Labels labels = cells.labels(list, rows.stream().map(Row::cells).toList());
        List<Map<Long, String>> texts = rows.stream().<Map<Long, String>>map(row -> new HashMap<>(row.cells())).toList();
        for (Column column : list.columns()) {
            if (column.type() == ColumnType.PERSON) {
                texts.forEach(row -> row.computeIfPresent(column.id(), (id, value) -> labels.typed(column, value)));
            } else if (column.type().isItem()) {
                Map<String, String> names = names(column, rows, labels);
                Map<String, List<Long>> meant = !exact ? Map.of()
                        : cells.itemsNamed(list.site(), column, names.values().stream().distinct().toList(), false);
                texts.forEach(row -> row.computeIfPresent(column.id(), (id, value) -> {
                    List<Long> found = names.containsKey(value) ? meant.getOrDefault(names.get(value), List.of()) : List.of();
                    return found.isEmpty() || found.equals(List.of(Long.valueOf(value))) ? names.get(value)
                            : labels.typed(column, value);
                }));
            }
        }
        return texts;
    }

    /** By the stored values. What was erased has no name. */
    private static Map<String, String> names(Column column, List<Row> rows, Labels labels) {
        return rows.stream().map(row -> row.value(column)).filter(value -> !value.isEmpty()).distinct()
                .map(value -> labels.items().get(Long.valueOf(value))).filter(Objects::nonNull)
                .collect(Collectors.toMap(item -> Long.toString(item.id()), Labels::name));
    }
}
