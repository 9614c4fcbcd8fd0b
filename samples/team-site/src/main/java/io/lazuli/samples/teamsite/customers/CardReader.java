package io.lazuli.samples.teamsite.customers;

import ezvcard.VCard;
import ezvcard.io.scribe.ScribeIndex;
import ezvcard.io.text.VCardReader;
import ezvcard.parameter.TelephoneType;
import ezvcard.property.Address;
import ezvcard.property.Birthday;
import ezvcard.property.StructuredName;
import ezvcard.property.Telephone;
import ezvcard.property.VCardProperty;
import io.lazuli.samples.teamsite.base.Formats;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.time.temporal.ChronoField;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads vCards 2.1, 3.0 and 4.0 as contacts. What has no column of its own goes into the notes. */
public final class CardReader {
    /** The library holds a whole card in memory, with some objects for each line and each part of one. */
    private static final int MAX_CARD_PARTS = 200_000;
    private static final int MAX_CARD_LENGTH = 4 << 20;
    /** Apple's programs write this year for a birthday without one. */
    private static final int NO_YEAR = 1604;
    private static final Pattern BEGIN = Pattern.compile("(?im)^(?=BEGIN:VCARD)");
    private static final Pattern END = Pattern.compile("(?im)^END:VCARD");

    /** These are read, or say nothing about the person. */
    private static final Set<String> HANDLED = Set.of(("FN N ORG TITLE ROLE EMAIL TEL ADR LABEL BDAY URL NICKNAME "
            + "CATEGORIES NOTE PHOTO PRODID REV UID KIND CLASS X-ABUID X-ABADR X-ABSHOWAS").split(" "));
    private static final ScribeIndex SCRIBES = new ScribeIndex();

    /**
     * @param leftOut the names of its properties that are not read
     * @param fault what is wrong with the card, or empty
     */
    public record Card(Map<Field, String> fields, boolean hasPhoto, List<String> leftOut, String fault) {
        static Card broken(String fault) {
            return new Card(Map.of(), false, List.of(), fault);
        }
    }

    private final Map<Field, String> fields = new EnumMap<>(Field.class);
    private final List<String> notes = new ArrayList<>();

    private CardReader() {}

    /** Reads each card by itself, so that one without an end does not swallow the next. */
    public static Stream<Card> read(String text) {
        return BEGIN.splitAsStream(text).filter(card -> BEGIN.matcher(card).lookingAt()).map(CardReader::readOne);
    }

    private static Card readOne(String text) {
        if (text.length() > MAX_CARD_LENGTH) {
            return Card.broken("The card has more than " + Formats.bytes(MAX_CARD_LENGTH) + ". Remove its photo.");
        }
        if (text.chars().filter(character -> ",;\r\n".indexOf(character) >= 0).count() > MAX_CARD_PARTS) {
            return Card.broken("The card has more than " + Formats.count(MAX_CARD_PARTS) + " parts.");
        }
        try (VCardReader reader = new VCardReader(text)) {
            reader.setDefaultQuotedPrintableCharset(StandardCharsets.UTF_8);
            VCard card = reader.readNext();
            return card == null ? Card.broken("This is no vCard.")
                    : of(card, END.matcher(text).find() ? "" : "The card has no end. The file may be cut off.");
        } catch (IOException | IllegalArgumentException e) {
            return Card.broken("The card cannot be read: " + e.getMessage());
        }
    }

    static Card of(VCard card, String fault) {
        return new Card(new CardReader().fieldsOf(card), !card.getPhotos().isEmpty(), card.getProperties().stream()
                .map(property -> SCRIBES.getPropertyScribe(property).getPropertyName().toUpperCase(Locale.ROOT))
                .filter(name -> !HANDLED.contains(name)).distinct().toList(), fault);
    }

    private Map<Field, String> fieldsOf(VCard card) {
        card.getNotes().forEach(note -> note("", note.getValue()));
        card.getOrganizations().stream().flatMap(organization -> organization.getValues().stream().limit(1))
                .forEach(name -> put(Field.COMPANY, name));
        card.getOrganizations()
                .forEach(organization -> note("Department: ", join(", ", organization.getValues().stream().skip(1))));
        card.getTitles().forEach(title -> put(Field.JOB, title.getValue()));
        card.getRoles().forEach(role -> put(Field.JOB, role.getValue()));
        preferredFirst(card.getEmails()).forEach(mail -> put(Field.MAIL, mail.getValue()));
        preferredFirst(card.getTelephoneNumbers()).forEach(this::putPhone);
        preferredFirst(card.getAddresses()).forEach(address -> put(Field.ADDRESS, textOf(address)));
        card.getBirthdays().forEach(this::putBirthday);
        card.getExtendedProperties("BDAY").forEach(unread -> note("Birthday: ", unread.getValue()));
        card.getUrls().forEach(url -> note("Web: ", url.getValue()));
        card.getNicknames().forEach(names -> note("Nickname: ", join(", ", names.getValues().stream())));
        card.getCategoriesList().forEach(names -> note("Categories: ", join(", ", names.getValues().stream())));
        Stream.of(card.getFormattedName() == null ? null : card.getFormattedName().getValue(), textOf(card.getStructuredName()),
                        fields.get(Field.COMPANY), fields.get(Field.MAIL), fields.get(Field.MOBILE), fields.get(Field.PHONE))
                .filter(CardReader::isFilled).findFirst().ifPresent(name -> put(Field.NAME, name));
        put(Field.NOTES, String.join("\n", notes));
        return fields;
    }

    private void putPhone(Telephone phone) {
        String number = phone.getUri() == null ? phone.getText()
                : join(" x", Stream.of(phone.getUri().getNumber(), phone.getUri().getExtension()));
        if (phone.getTypes().contains(TelephoneType.FAX)) {
            note("Fax: ", number);
        } else {
            put(phone.getTypes().contains(TelephoneType.CELL) ? Field.MOBILE : Field.PHONE, number);
        }
    }

    private void putBirthday(Birthday birthday) {
        if (birthday.getDate() == null || !birthday.getDate().isSupported(ChronoField.EPOCH_DAY)) {
            note("Birthday: ", birthday.getPartialDate() == null ? birthday.getText()
                    : birthday.getPartialDate().toISO8601(true));
            return;
        }
        LocalDate day = LocalDate.from(birthday.getDate());
        if (day.getYear() == NO_YEAR || day.getYear() == 0) {
            note("Birthday: ", java.time.MonthDay.from(day).toString());
        } else {
            put(Field.BIRTHDAY, day.toString());
        }
    }

    private void put(Field field, String value) {
        if (isFilled(value) && fields.putIfAbsent(field, value.strip()) != null && !fields.get(field).equals(value.strip())) {
            note(field.label() + ": ", value.replace("\n", ", "));
        }
    }

    private void note(String prefix, String text) {
        if (isFilled(text)) {
            notes.add(prefix + text.strip());
        }
    }

    private static <T extends VCardProperty> Stream<T> preferredFirst(List<T> properties) {
        return properties.stream().sorted(Comparator.comparing(property -> !"1".equals(property.getParameter("PREF"))
                && property.getParameters().getTypes().stream().noneMatch("pref"::equalsIgnoreCase)));
    }

    private static String textOf(StructuredName name) {
        return name == null ? "" : join(" ", Stream.of(name.getPrefixes().stream(), Stream.ofNullable(name.getGiven()),
                name.getAdditionalNames().stream(), Stream.ofNullable(name.getFamily()), name.getSuffixes().stream())
                .flatMap(part -> part));
    }

    private static String textOf(Address address) {
        String parts = join("\n", Stream.of(address.getPoBox(), address.getExtendedAddressFull(), address.getStreetAddressFull(),
                join(" ", Stream.concat(address.getPostalCodes().stream(), address.getLocalities().stream())),
                join(", ", address.getRegions().stream()), join(", ", address.getCountries().stream())));
        return parts.isEmpty() ? address.getLabel() : parts;
    }

    private static String join(String separator, Stream<String> parts) {
        return parts.filter(CardReader::isFilled).map(String::strip).collect(Collectors.joining(separator));
    }

    private static boolean isFilled(String text) {
        return text != null && !text.isBlank();
    }
}
