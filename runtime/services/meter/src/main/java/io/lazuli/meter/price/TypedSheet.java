package io.lazuli.meter.price;

import io.lazuli.kernel.config.AmbiguousTextException;
import io.lazuli.kernel.config.Numbers;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Turns a price sheet that a person has written into the text that is stored. Its numbers get the one form that
 * {@link PriceSheetParser} reads in every version. Comments and layout stay.
 */
public final class TypedSheet {

    /** A comment, or a number with the words that tell what it is. A number within an item follows a slash. */
    private static final Pattern NUMBER = Pattern.compile("(?i)#.*|(?<count>\\bper\\h+)?(?<=\\h|\\D,)(?<digits>"
            + Numbers.EXPRESSION + ")(?=(?<price>\\h+(?:per|above)\\b)?)");
    private static final Pattern OF_REQUESTS = Pattern.compile("(?i)[\\h\\uFEFF]*transactions");

    private TypedSheet() {}

    /** Throws a {@code MeterException} that names the line of an ambiguous number. Other mistakes are left for the parser. */
    public static String stored(String typed) {
        if (typed.length() > PriceSheetParser.MAX_CHARS) {
            return typed;
        }
        Set<Character> marks = NUMBER.matcher(typed).results().filter(found -> found.group("price") != null)
                .flatMap(found -> decimalMark(found.group("digits")).stream()).collect(Collectors.toSet());
        List<String> lines = List.of(typed.split("(?<=\\n|\\r(?!\\n))"));
        StringBuilder stored = new StringBuilder();
        for (int i = 0; i < lines.size(); i++) {
            boolean ofRequests = OF_REQUESTS.matcher(lines.get(i)).lookingAt();
            try {
                stored.append(NUMBER.matcher(lines.get(i))
                        .replaceAll(found -> Matcher.quoteReplacement(plain(found, ofRequests, marks))));
            } catch (AmbiguousTextException e) {
                throw PriceSheetParser.inLine(i, e.getMessage());
            }
        }
        return stored.toString();
    }

    /** Empty if the number does not show it. */
    private static Optional<Character> decimalMark(String digits) {
        boolean withPoint = Numbers.parse(digits, '.').isPresent();
        return withPoint == Numbers.parse(digits, ',').isPresent() ? Optional.empty() : Optional.of(withPoint ? '.' : ',');
    }

    /** Requests and counts have no fractions. A price has the decimal mark of the other prices, if they agree. */
    private static String plain(MatchResult found, boolean ofRequests, Set<Character> marks) {
        String digits = found.group("digits");
        if (digits == null) {
            return found.group();
        }
        char own = digits.contains(".") ? '.' : ',';
        Optional<BigDecimal> known;
        if (found.group("price") != null) {
            known = marks.equals(Set.of(own)) ? Numbers.parse(digits, own) : Optional.empty();
        } else {
            boolean whole = ofRequests || found.group("count") != null;
            known = whole ? Numbers.parse(digits, own == '.' ? ',' : '.') : Optional.empty();
        }
        String words = found.group("count") == null ? "" : found.group("count");
        return words + known.or(() -> Numbers.parse(digits)).map(TypedSheet::format).orElse(digits);
    }

    /** The stored text can be set again, and then means the same. */
    private static String format(BigDecimal number) {
        return number.scale() == 3 && number.compareTo(BigDecimal.ONE) >= 0 ? Numbers.format(number) : number.toPlainString();
    }
}
