package io.lazuli.samples.teamsite.customers;

import ezvcard.VCard;
import ezvcard.parameter.TelephoneType;
import ezvcard.property.Address;
import ezvcard.property.Birthday;
import ezvcard.property.Organization;
import ezvcard.property.Photo;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads a row of the CSV file of Google Contacts as a card. What has no column of its own goes into the notes. */
public final class GoogleContacts {
    /** Google joins several values of a cell with this. */
    private static final Pattern SEVERAL = Pattern.compile(" ?::: ?");
    /** Such as "Phone 2 - Value". */
    private static final Pattern NUMBERED = Pattern.compile("((.+) \\d+) - (.+)");
    /** In the present layout and in the earlier one, in the order of a full name. */
    private static final List<String> NAME_PARTS = List.of("Name Prefix", "First Name", "Given Name", "Middle Name",
            "Additional Name", "Last Name", "Family Name", "Name Suffix");
    private static final List<String> ADDRESS_PARTS =
            List.of("PO Box", "Extended Address", "Street", "Postal Code", "City", "Region", "Country");

    private final Map<String, String> row;
    private final Set<String> addresses = new HashSet<>();
    private final VCard card = new VCard();

    private GoogleContacts(Map<String, String> row) {
        this.row = row;
    }

    public static boolean wrote(List<String> headings) {
        return Set.copyOf(headings).size() == headings.size()
                && (headings.containsAll(List.of("First Name", "Last Name", "Labels"))
                        || headings.containsAll(List.of("Given Name", "Family Name", "Group Membership")));
    }

    /** @param row the cells that are not empty, by their headings and in their order */
    public static CardReader.Card read(Map<String, String> row) {
        GoogleContacts contact = new GoogleContacts(row);
        contact.card.setFormattedName(row.getOrDefault("Name", contact.joined(NAME_PARTS.stream(), " ")));
        row.forEach(contact::put);
        return CardReader.of(contact.card, "");
    }

    private void put(String heading, String text) {
        Matcher numbered = NUMBERED.matcher(heading);
        if (numbered.matches() && !numbered.group(2).equals("Organization")) {
            putNumbered(numbered.group(1), numbered.group(2), numbered.group(3), text);
            return;
        }
        switch (numbered.matches() ? "Organization " + numbered.group(3) : heading) {
            case "Organization Name" -> card.addOrganization(organization(text));
            case "Organization Title" -> card.addTitle(text);
            case "Birthday" -> card.setBirthday(birthday(text));
            case "Notes" -> card.addNote(text);
            case "Photo" -> card.addPhoto(new Photo(text, null));
            // Google's own groups begin with a star.
            case "Labels", "Group Membership" -> note("Categories", SEVERAL.splitAsStream(text)
                    .filter(label -> !label.startsWith("* ")).collect(Collectors.joining(", ")));
            default -> note(heading, heading.equals("Name") || NAME_PARTS.contains(heading) ? "" : text);
        }
    }

    /** @param entry such as "Phone 2" @param kind such as "Phone" @param part such as "Value" */
    private void putNumbered(String entry, String kind, String part, String text) {
        String label = row.getOrDefault(entry + " - Label", row.getOrDefault(entry + " - Type", ""));
        if (kind.equals("Address")) {
            if (addresses.add(entry)) {
                String whole = row.getOrDefault(entry + " - Formatted",
                        joined(ADDRESS_PARTS.stream().map(one -> entry + " - " + one), "\n"));
                SEVERAL.splitAsStream(whole).map(GoogleContacts::address).forEachOrdered(card::addAddress);
            }
        } else if (part.equals("Value")) {
            SEVERAL.splitAsStream(text).forEachOrdered(value -> {
                switch (kind) {
                    case "E-mail" -> card.addEmail(value);
                    case "Phone" -> card.addTelephoneNumber(value, label.contains("Fax") ? TelephoneType.FAX
                            : label.contains("Mobile") ? TelephoneType.CELL : TelephoneType.VOICE);
                    case "Website" -> card.addUrl(value);
                    default -> note(label.isEmpty() ? kind : label, value);
                }
            });
        } else if (!part.equals("Label") && !part.equals("Type")) {
            note(kind + " " + part, text);
        }
    }

    private void note(String label, String text) {
        if (!text.isEmpty()) {
            card.addNote(label + ": " + text);
        }
    }

    private String joined(Stream<String> headings, String separator) {
        return headings.map(row::get).filter(Objects::nonNull).collect(Collectors.joining(separator));
    }

    private static Organization organization(String name) {
        Organization organization = new Organization();
        organization.getValues().add(name);
        return organization;
    }

    private static Address address(String text) {
        Address address = new Address();
        address.setLabel(text);
        return address;
    }

    private static Birthday birthday(String text) {
        try {
            return new Birthday(LocalDate.parse(text));
        } catch (DateTimeParseException e) {
            // Such as --03-12, which has no year. It goes into the notes.
            return new Birthday(text);
        }
    }
}
