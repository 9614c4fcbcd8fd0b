package io.lazuli.samples.teamsite.customers;

import io.lazuli.samples.teamsite.base.Words;
import io.lazuli.samples.teamsite.lists.Column;
import io.lazuli.samples.teamsite.lists.ColumnType;
import io.lazuli.samples.teamsite.lists.TeamList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The columns of a contact, and the headings under which other programs export them. */
public enum Field {
    NAME("Name", ColumnType.TEXT, "full name, display name, contact, contact name, company, company name, firma, firmenname"),
    COMPANY("Company", ColumnType.REFERENCE, "company name, organization, organisation, organization name, firma, firmenname"),
    JOB("Job title", ColumnType.TEXT, "position, role, organization title, funktion"),
    MAIL("Mail", ColumnType.TEXT, "email, email address, mail address, email 1 value, email adresse"),
    PHONE("Phone", ColumnType.TEXT, "telephone, tel, phone number, business phone, phone 1 value, telefon, telefon geschäftlich"),
    MOBILE("Mobile", ColumnType.TEXT, "mobile phone, cell, cell phone, mobil, mobiltelefon, handy"),
    ADDRESS("Address", ColumnType.LONG_TEXT, "street, zip, postcode, postal code, city, country, business street, business city, "
            + "business postal code, address 1 formatted, adresse, anschrift, straße, plz, ort, land"),
    BIRTHDAY("Birthday", ColumnType.DATE, "date of birth, geburtstag"),
    NOTES("Notes", ColumnType.LONG_TEXT, "note, comment, comments, notizen, bemerkung");

    private static final Pattern NO_LETTER = Pattern.compile("[^\\p{L}\\p{N}]+");
    private static final Pattern BIRTH = Pattern.compile("birth|geburt|^born$");

    private final String label;
    private final ColumnType type;
    private final String otherHeadings;

    Field(String label, ColumnType type, String otherHeadings) {
        this.label = label;
        this.type = type;
        this.otherHeadings = otherHeadings;
    }

    public String label() {
        return label;
    }

    String purpose() {
        return name().toLowerCase(Locale.ROOT);
    }

    Column column() {
        return Column.draft(label, type).withPurpose(purpose());
    }

    public Optional<Column> columnOf(TeamList list) {
        return list.columnFor(purpose());
    }

    /** Empty if the row has no such value. */
    String of(TeamList list, Map<Long, String> cells) {
        return columnOf(list).map(column -> cells.get(column.id())).orElse("");
    }

    /** The plain headings that can mean a ready-made column, the best first. */
    public static List<String> headingsOf(TeamList list, Column column) {
        String headings = column.purpose().equals(Customers.WEBSITE) ? "website, web, web page, homepage, url, domain, webseite"
                : Stream.of(values()).filter(field -> field.purpose().equals(column.purpose()))
                        .map(field -> field.label + "," + field.otherHeadings).findFirst().orElse("");
        // The name of a company is no name of a contact.
        boolean person = list.purpose().equals(Customers.CONTACTS) && column.equals(list.title());
        return Stream.of(headings.split(",")).map(Field::plain).filter(heading -> !heading.isEmpty())
                .filter(heading -> !person || !heading.matches("(company|firm).*")).toList();
    }

    public static boolean isBirthday(Column column) {
        return column.purpose().equals(BIRTHDAY.purpose()) || BIRTH.matcher(plain(column.name())).find();
    }

    /** Only the folded letters and digits, so that "E-Mail" is "email". */
    public static String plain(String heading) {
        return NO_LETTER.matcher(Words.fold(heading)).replaceAll("");
    }
}
