package io.lazuli.samples.teamsite.sheets;

import io.lazuli.samples.teamsite.base.Formats;
import io.lazuli.samples.teamsite.base.Typed;
import io.lazuli.samples.teamsite.customers.CardReader;
import io.lazuli.samples.teamsite.customers.Field;
import io.lazuli.samples.teamsite.customers.GoogleContacts;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Makes a sheet with the columns of a contact from cards. */
final class CardSheet {
    private static final int MAX_NAMED_PROPERTIES = 20;
    private static final int MAX_PROPERTY_LENGTH = 40;

    private final Sheet sheet;
    private final Set<String> leftOut = new TreeSet<>();
    private int photos;

    CardSheet(Sheet.Source source, int headingLine) {
        sheet = new Sheet(source);
        sheet.add(headingLine, Stream.of(Field.values()).map(field -> Cell.of(field.label())).toList());
    }

    /** Any other sheet stays as it is. */
    static Sheet ifOfGoogle(Sheet file) {
        List<String> headings = file.lines().stream().limit(1).flatMap(line -> line.cells().stream()).map(Cell::text).toList();
        if (file.source().format() != Sheet.Format.CSV || !GoogleContacts.wrote(headings)
                || file.lines().stream().anyMatch(line -> line.cells().size() > headings.size())) {
            return file;
        }
        CardSheet cards = new CardSheet(file.source(), file.lines().getFirst().number());
        for (Sheet.Line line : file.lines().subList(1, file.lines().size())) {
            Map<String, String> row = new LinkedHashMap<>();
            IntStream.range(0, line.cells().size()).filter(index -> !line.cell(index).isEmpty())
                    .forEachOrdered(index -> row.put(headings.get(index), line.cell(index).text()));
            cards.add(line.number(), GoogleContacts.read(row));
        }
        file.notes().forEach(cards.sheet::note);
        cards.sheet.note("The file is one of Google Contacts. What has no column, such as a birthday without a year, goes into "
                + "the notes. Labels such as “Home” are not imported.");
        return cards.finish();
    }

    void add(int number, CardReader.Card card) {
        String fault = card.fault().isEmpty() && card.fields().isEmpty() ? "The card is empty." : card.fault();
        sheet.add(number, Stream.of(Field.values()).map(field -> field == Field.NAME && !fault.isEmpty() ? Cell.fault(fault)
                : Cell.of(card.fields().getOrDefault(field, ""))).toList());
        photos += card.hasPhoto() ? 1 : 0;
        card.leftOut().stream().takeWhile(name -> leftOut.size() < MAX_NAMED_PROPERTIES)
                .forEachOrdered(name -> leftOut.add(Typed.shortened(Typed.oneLine(name), MAX_PROPERTY_LENGTH)));
    }

    Sheet finish() {
        if (photos > 0) {
            sheet.note("The file has " + Formats.count(photos, "photo") + ". Photos are not imported.");
        }
        if (!leftOut.isEmpty()) {
            sheet.note("These fields of the cards are not imported: " + String.join(", ", leftOut)
                    + (leftOut.size() < MAX_NAMED_PROPERTIES ? "." : ", and perhaps more."));
        }
        return sheet;
    }
}
