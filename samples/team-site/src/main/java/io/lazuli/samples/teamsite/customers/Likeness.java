package io.lazuli.samples.teamsite.customers;

import io.lazuli.samples.teamsite.base.Words;
import io.lazuli.samples.teamsite.lists.TeamList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Tells when two rows of a list mean the same. They do if they share a key. */
public final class Likeness {
    private static final int MIN_PHONE_DIGITS = 6;
    private static final Set<String> LEGAL_FORMS = Set.of(("gmbh mbh ggmbh ag kg kgaa ohg gbr ug haftungsbeschrankt ev eg ek se "
            + "co und and inc incorporated corp corporation company llc llp lp ltd limited plc pty sa sas sarl srl spa sl bv "
            + "nv ab as aps oy sro").split(" "));
    /** Many companies have their page on one of these. */
    private static final Set<String> SHARED_HOSTS =
            Set.of("facebook.com", "instagram.com", "linkedin.com", "xing.com", "x.com", "github.com", "sites.google.com");
    private static final Pattern WEB_ADDRESS =
            Pattern.compile("(?:https?://)?(?:www\\.)?([\\p{L}\\p{N}.-]+\\.\\p{L}{2,})(?::\\d+)?([/?#]\\S*)?");
    private static final Pattern MAIL_ADDRESS = Pattern.compile("[^\\s<>,;:]++");
    /** The first digits of a country's code tell its length. */
    private static final Pattern PHONE_PREFIX =
            Pattern.compile("^(?:(?:\\+|00)(?:[17]|2[07]|3[0-469]|4[013-9]|5[1-8]|6[0-6]|8[1246]|9[0-58]|\\d{3}))?0?");
    private static final Pattern NO_PHONE_DIGIT = Pattern.compile("[^+\\d]");

    /** @param what the words for it in a sentence, such as "mail address" */
    public record Key(String what, String value) {}

    private Likeness() {}

    /** Whether the list has better keys than its titles. */
    public static boolean knows(TeamList list) {
        return list.purpose().equals(Customers.CONTACTS) || list.purpose().equals(Customers.COMPANIES);
    }

    public static String description(TeamList list) {
        return switch (list.purpose()) {
            case Customers.CONTACTS -> "the same mail address, name and phone number, or name and company";
            case Customers.COMPANIES -> "the same name without its legal form, or the same web domain";
            default -> "the same “" + list.title().name() + "”";
        };
    }

    /** The surest first. */
    public static List<Key> keys(TeamList list, Map<Long, String> cells) {
        String title = cells.getOrDefault(list.title().id(), "");
        Stream<Key> keys = switch (list.purpose()) {
            case Customers.CONTACTS -> Stream.concat(
                    MAIL_ADDRESS.matcher(Field.MAIL.of(list, cells)).results().map(MatchResult::group)
                            .filter(word -> word.contains("@"))
                            .map(mail -> new Key("mail address", mail.toLowerCase(Locale.ROOT))),
                    // Colleagues share a switchboard, so a number alone is no key.
                    Stream.concat(Stream.of(Field.MOBILE, Field.PHONE).map(field -> phone(field.of(list, cells)))
                                    .filter(number -> !number.isEmpty())
                                    .map(number -> new Key("name and phone number", person(title, number))),
                            Stream.of(new Key("name and company", person(title, Field.COMPANY.of(list, cells))))));
            case Customers.COMPANIES -> Stream.of(new Key("name", company(title)), new Key("web domain",
                    domain(list.columnFor(Customers.WEBSITE).map(column -> cells.get(column.id())).orElse(""))));
            default -> Stream.of(new Key("“" + list.title().name() + "”", Words.fold(title)));
        };
        return keys.filter(key -> !key.value().isEmpty()).toList();
    }

    /** "Lovelace, Ada" is "Ada Lovelace". */
    private static String person(String name, String detail) {
        List<String> words = words(name);
        return words.isEmpty() ? "" : words.stream().sorted().collect(Collectors.joining(" ")) + "@" + detail;
    }

    /** "Müller GmbH &amp; Co. KG" is "Mueller". */
    public static String company(String name) {
        List<String> words = words(name.replace(".", "").replace("A/S", "AS"));
        int end = words.size();
        while (end > 1 && LEGAL_FORMS.contains(words.get(end - 1))) {
            end--;
        }
        return end == 0 ? name : String.join("", words.subList(0, end));
    }

    private static List<String> words(String name) {
        return Words.find(Words.fold(name)).map(MatchResult::group)
                .map(word -> word.replace("ae", "a").replace("oe", "o").replace("ue", "u")).toList();
    }

    /** The number within its country, so that "+49 (0)30 123456" is "030 / 12 34 56". */
    private static String phone(String typed) {
        String digits = PHONE_PREFIX.matcher(NO_PHONE_DIGIT.matcher(typed).replaceAll("")).replaceFirst("");
        return digits.length() < MIN_PHONE_DIGITS || digits.chars().distinct().count() == 1 ? "" : digits;
    }

    private static String domain(String typed) {
        Matcher address = WEB_ADDRESS.matcher(typed.toLowerCase(Locale.ROOT));
        return !address.matches() ? ""
                : address.group(1) + (SHARED_HOSTS.contains(address.group(1)) ? Objects.toString(address.group(2), "") : "");
    }
}
