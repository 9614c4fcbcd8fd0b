package io.lazuli.samples.teamsite.customers;

import io.lazuli.samples.teamsite.base.Typed;
import io.lazuli.samples.teamsite.base.Words;
import io.lazuli.samples.teamsite.lists.Column;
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

/** Tells when two rows of a list mean the same, and when they only may. Such rows share a key. */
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

    /** Namesakes differ in one of these. */
    private static final Set<String> TELLING = Set.of(Field.MAIL.purpose(), Field.MOBILE.purpose(), Field.ADDRESS.purpose(),
            Field.BIRTHDAY.purpose(), Customers.WEBSITE);

    /** What two rows are that share a key. */
    public enum Certainty {
        SAME,
        /** See {@link #contradict}. */
        SAME_UNLESS_CONTRADICTED,
        /** Only a person can tell. */
        SIMILAR
    }

    /** @param what the words for it in a sentence, such as "the same mail address as" */
    public record Key(String what, String value, Certainty certainty) {}

    private Likeness() {}

    /** Whether the list has better keys than its titles. */
    public static boolean knows(TeamList list) {
        return list.purpose().equals(Customers.CONTACTS) || list.purpose().equals(Customers.COMPANIES);
    }

    public static String description(TeamList list) {
        return switch (list.purpose()) {
            case Customers.CONTACTS -> "the same name, and the same mail address, phone number or company";
            case Customers.COMPANIES -> "the same name";
            default -> "the same “" + list.title().name() + "”";
        };
    }

    /** The surest first. */
    public static List<Key> keys(TeamList list, Map<Long, String> cells) {
        String title = cells.getOrDefault(list.title().id(), "");
        Stream<Key> keys = switch (list.purpose()) {
            case Customers.CONTACTS -> ofContact(list, cells, title);
            case Customers.COMPANIES -> {
                String domain = domain(list.columnFor(Customers.WEBSITE).map(column -> cells.get(column.id())).orElse(""));
                yield Stream.of(new Key("the same name and web domain as", both(exact(title), domain), Certainty.SAME),
                        new Key("the same name as", exact(title), Certainty.SAME_UNLESS_CONTRADICTED),
                        new Key("the same web domain as", domain, Certainty.SIMILAR),
                        new Key("a name like", company(title), Certainty.SIMILAR));
            }
            default -> Stream.of(new Key("the same “" + list.title().name() + "” as", exact(title), Certainty.SAME),
                    new Key("a “" + list.title().name() + "” like", Words.fold(title), Certainty.SIMILAR));
        };
        return keys.filter(key -> !key.value().isEmpty()).toList();
    }

    /** Colleagues share a switchboard or a mailbox, so neither is sure without the name. "Lovelace, Ada" is "Ada Lovelace". */
    private static Stream<Key> ofContact(TeamList list, Map<Long, String> cells, String title) {
        String name = exact(title.replaceFirst("^([^,]+),([^,]+)$", "$2 $1"));
        List<String> mails = MAIL_ADDRESS.matcher(Field.MAIL.of(list, cells)).results().map(MatchResult::group)
                .filter(word -> word.contains("@")).map(Likeness::exact).toList();
        return Stream.of(
                mails.stream().map(mail -> new Key("the same name and mail address as", both(name, mail), Certainty.SAME)),
                Stream.of(Field.MOBILE, Field.PHONE).map(field -> new Key("the same name and phone number as",
                        both(name, phone(field.of(list, cells))), Certainty.SAME_UNLESS_CONTRADICTED)),
                Stream.of(new Key("the same name and company as", both(name, Field.COMPANY.of(list, cells)),
                        Certainty.SAME_UNLESS_CONTRADICTED)),
                mails.stream().map(mail -> new Key("the same mail address as", mail, Certainty.SIMILAR)),
                Stream.of(new Key("a name like", words(title).stream().sorted().collect(Collectors.joining(" ")),
                        Certainty.SIMILAR))).flatMap(keys -> keys);
    }

    private static String both(String name, String detail) {
        return name.isEmpty() || detail.isEmpty() ? "" : name + "\n" + detail;
    }

    /** Only letter case and the number of spaces do not count. */
    public static String exact(String name) {
        return Typed.oneLine(name).toLowerCase(Locale.ROOT);
    }

    /** Whether two rows, given as their values or as digests of them, differ where namesakes do. */
    public static boolean contradict(TeamList list, Map<Long, ?> one, Map<Long, ?> other) {
        return list.columns().stream().filter(column -> TELLING.contains(column.purpose())).map(Column::id)
                .anyMatch(id -> one.containsKey(id) && other.containsKey(id) && !one.get(id).equals(other.get(id)));
    }

    /** What similar names share, such as "Müller GmbH &amp; Co. KG" and "Mueller". */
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
