package io.lazuli.samples.teamsite.base;

import java.text.Normalizer;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compares text as people do. The database has the collation {@code C}, so it gets text that is already folded: without letter
 * case, accents and ligatures.
 */
public final class Words {

    /** A {@code tsvector} has at most 1 MiB. */
    private static final int MAX_INDEXED_CHARACTERS = 150_000;
    private static final int MAX_WORD_LENGTH = 40;
    private static final int MAX_QUERY_WORDS = 12;
    /** A shorter prefix matches too much to be of use. */
    private static final int MIN_PREFIX_LENGTH = 3;
    private static final int MAX_SORT_KEY_LENGTH = 400;
    private static final int SORTED_DIGITS = 12;

    /** These scripts have no spaces, so each of their characters counts as a word. */
    private static final String UNSPACED = "\\p{IsHan}\\p{IsHiragana}\\p{IsKatakana}\\p{IsThai}";
    private static final Pattern WORD =
            Pattern.compile("[" + UNSPACED + "]\\p{M}*+|[\\p{L}\\p{N}\\p{M}\\x{AD}&&[^" + UNSPACED + "]]++");
    private static final Pattern DIGITS = Pattern.compile("[0-9]+");
    /** An umlaut that is spelled out. Words such as "Bauer", "neue" and "Quelle" have none. */
    private static final Pattern SPELLED_UMLAUT = Pattern.compile("[ao]e|(?<![aeq])ue");
    /** Each of them doubles the spellings of a word. */
    private static final int MAX_SPELLED_UMLAUTS = 3;

    private Words() {}

    public static String fold(String text) {
        if (text.chars().allMatch(character -> character < 0x80)) {
            return text.toLowerCase(Locale.ROOT);
        }
        StringBuilder folded = new StringBuilder(text.length());
        Normalizer.normalize(text, Normalizer.Form.NFKD).codePoints().filter(letter -> !isAccent(letter))
                .map(letter -> Character.toLowerCase(Character.toUpperCase(letter))).forEach(letter -> {
                    switch (letter) {
                        case 'ß' -> folded.append("ss");
                        case 'æ' -> folded.append("ae");
                        case 'œ' -> folded.append("oe");
                        case 'ø' -> folded.append('o');
                        case 'ł' -> folded.append('l');
                        case 'đ', 'ð' -> folded.append('d');
                        default -> folded.appendCodePoint(letter);
                    }
                });
        return folded.toString();
    }

    /** Also the soft hyphen. */
    private static boolean isAccent(int letter) {
        return letter >= 0x300 && letter <= 0x36F || letter == 0xAD;
    }

    /** Folds a name, and pads its numbers so that "Scan 2" comes before "Scan 10". */
    public static String sortKey(String name) {
        return Typed.shortened(DIGITS.matcher(fold(name)).replaceAll(digits ->
                "0".repeat(Math.max(0, SORTED_DIGITS - digits.group().length())) + digits.group()), MAX_SORT_KEY_LENGTH);
    }

    /** Where the words of a text are. */
    public static Stream<MatchResult> find(String text) {
        return WORD.matcher(text).results();
    }

    private static Stream<String> folded(String text) {
        return Stream.of(fold(text)).mapMulti(Words::split).map(word -> word.codePointCount(0, word.length()) <= MAX_WORD_LENGTH
                ? word : word.substring(0, word.offsetByCodePoints(0, MAX_WORD_LENGTH)));
    }

    /** The pattern is slow, so it sees only the pieces between ASCII's separators that have other characters. */
    private static void split(String folded, Consumer<String> words) {
        int start = 0;
        boolean ascii = true;
        for (int at = 0; at <= folded.length(); at++) {
            char character = at < folded.length() ? folded.charAt(at) : ' ';
            if (character >= 0x80) {
                ascii = false;
            } else if (!Character.isLetterOrDigit(character)) {
                if (!ascii) {
                    find(folded.substring(start, at)).map(MatchResult::group).forEach(words);
                } else if (start < at) {
                    words.accept(folded.substring(start, at));
                }
                start = at + 1;
                ascii = true;
            }
        }
    }

    /** A literal of the type {@code tsvector}. A text with very many different words loses the later ones. */
    public static String vector(String text) {
        StringBuilder vector = new StringBuilder();
        folded(text).distinct().takeWhile(word -> vector.length() < MAX_INDEXED_CHARACTERS)
                .forEach(word -> vector.append(word).append(' '));
        return vector.toString();
    }

    /**
     * What somebody searches for. All its words must occur, each whole or as the beginning of a word. An index has "Müller" as
     * "muller" and "Mueller" as "mueller", so a query has both spellings.
     *
     * @param spellings for each word, with the typed one first
     */
    public record Query(List<List<Spelling>> spellings) {

        public record Spelling(String word, boolean prefix) {
            static Spelling of(String word) {
                return new Spelling(word, word.length() >= MIN_PREFIX_LENGTH);
            }
        }

        public static Query of(String typed) {
            String lower = Normalizer.normalize(typed, Normalizer.Form.NFC).toLowerCase(Locale.ROOT);
            Iterator<String> spelledOut =
                    folded(lower.replace("ä", "ae").replace("ö", "oe").replace("ø", "oe").replace("ü", "ue")).iterator();
            List<List<Spelling>> all = new ArrayList<>();
            folded(typed).forEachOrdered(word -> all.add(spellingsOf(word, spelledOut.hasNext() ? spelledOut.next() : word)));
            return new Query(all.stream().distinct().limit(MAX_QUERY_WORDS).toList());
        }

        private static List<Spelling> spellingsOf(String word, String spelledOut) {
            List<Spelling> all = new ArrayList<>(List.of(Spelling.of(spelledOut)));
            List<MatchResult> umlauts = SPELLED_UMLAUT.matcher(spelledOut).results().limit(MAX_SPELLED_UMLAUTS).toList();
            for (MatchResult umlaut : umlauts.reversed()) {
                for (Spelling longer : List.copyOf(all)) {
                    String shorter = longer.word().substring(0, umlaut.end() - 1) + longer.word().substring(umlaut.end());
                    // "Menue" finds "Menü", but "true" must not find "truck".
                    all.add(longer.prefix() && umlaut.end() < spelledOut.length() ? Spelling.of(shorter)
                            : new Spelling(shorter, false));
                }
            }
            return Stream.concat(Stream.of(Spelling.of(word)), all.stream().filter(other -> !other.word().equals(word))).toList();
        }

        /** As they were typed, but folded. */
        public List<String> words() {
            return spellings.stream().map(all -> all.getFirst().word()).toList();
        }

        /** The query without the other spellings. */
        public Query asTyped() {
            return new Query(spellings.stream().map(all -> all.subList(0, 1)).toList());
        }

        public boolean isEmpty() {
            return spellings.isEmpty();
        }

        /** A literal of the type {@code tsquery}. Words have only letters and digits, so none needs quoting. */
        public String literal() {
            return spellings.stream().map(all -> all.stream().map(one -> one.prefix() ? one.word() + ":*" : one.word())
                    .collect(Collectors.joining(" | "))).map(any -> any.contains("|") ? "(" + any + ")" : any)
                    .collect(Collectors.joining(" & "));
        }

        public boolean matches(String word) {
            String folded = fold(word);
            return spellings.stream().flatMap(List::stream)
                    .anyMatch(wanted -> wanted.prefix() ? folded.startsWith(wanted.word()) : folded.equals(wanted.word()));
        }
    }
}
