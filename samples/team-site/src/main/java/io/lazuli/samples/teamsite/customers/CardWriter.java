package io.lazuli.samples.teamsite.customers;

import ezvcard.VCard;
import ezvcard.VCardVersion;
import ezvcard.io.text.VCardWriter;
import ezvcard.parameter.TelephoneType;
import ezvcard.property.Address;
import ezvcard.property.Birthday;
import ezvcard.property.StructuredName;
import io.lazuli.samples.teamsite.lists.TeamList;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Writes contacts as vCards 3.0, which phones and Outlook all read. */
public final class CardWriter {
    private CardWriter() {}

    /** @param texts what each contact has in each column of the list; a reference is the title of its row */
    public static void write(TeamList contacts, List<Map<Long, String>> texts, OutputStream out) throws IOException {
        VCardWriter writer = new VCardWriter(new OutputStreamWriter(out, StandardCharsets.UTF_8), VCardVersion.V3_0);
        writer.setAddProdId(false);
        for (Map<Long, String> contact : texts) {
            VCard card = new VCard();
            Stream.of(Field.values()).filter(field -> !field.of(contacts, contact).isEmpty())
                    .forEach(field -> add(card, field, field.of(contacts, contact)));
            writer.write(card);
        }
        writer.flush();
    }

    private static void add(VCard card, Field field, String value) {
        switch (field) {
            case NAME -> {
                card.setFormattedName(value);
                card.setStructuredName(parts(value));
            }
            case COMPANY -> card.setOrganization(value);
            case JOB -> card.addTitle(value);
            case MAIL -> card.addEmail(value);
            case PHONE -> card.addTelephoneNumber(value, TelephoneType.WORK, TelephoneType.VOICE);
            case MOBILE -> card.addTelephoneNumber(value, TelephoneType.CELL);
            case ADDRESS -> {
                Address address = new Address();
                address.setStreetAddress(value);
                card.addAddress(address);
            }
            case BIRTHDAY -> card.setBirthday(new Birthday(LocalDate.parse(value)));
            case NOTES -> card.addNote(value);
        }
    }

    /** Phones sort by the family name. That is the last word, or what stands before a comma. */
    private static StructuredName parts(String name) {
        StructuredName parts = new StructuredName();
        int comma = name.indexOf(", ");
        int space = name.lastIndexOf(' ');
        parts.setFamily(comma > 0 ? name.substring(0, comma) : name.substring(space + 1));
        parts.setGiven(comma > 0 ? name.substring(comma + 2) : name.substring(0, Math.max(space, 0)));
        return parts;
    }
}
