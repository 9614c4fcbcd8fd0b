package io.lazuli.samples.teamsite.lists;

import java.math.BigDecimal;
import java.text.Normalizer;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A number as people and spreadsheets write it.
 *
 * @param sign of a currency, a percent sign, or empty
 */
public record Amount(BigDecimal value, String sign) {
    private static final int MAX_LENGTH = 60;
    /** The first currency of a sign is the likeliest. */
    private static final Map<String, String> SIGNS = Map.ofEntries(Map.entry("€", "EUR"), Map.entry("£", "GBP"),
            Map.entry("$", "USD CAD AUD NZD SGD HKD MXN ARS CLP COP TWD"), Map.entry("US$", "USD"), Map.entry("CA$", "CAD"),
            Map.entry("A$", "AUD"), Map.entry("R$", "BRL"), Map.entry("¥", "JPY CNY"), Map.entry("₹", "INR"),
            Map.entry("₩", "KRW"), Map.entry("₺", "TRY"), Map.entry("₪", "ILS"), Map.entry("₴", "UAH"), Map.entry("₽", "RUB"),
            Map.entry("Fr.", "CHF"), Map.entry("kr", "SEK NOK DKK ISK"), Map.entry("kr.", "DKK NOK SEK ISK"),
            Map.entry("zł", "PLN"), Map.entry("Kč", "CZK"), Map.entry("Ft", "HUF"), Map.entry("Euro", "EUR"),
            Map.entry("SFr.", "CHF"));
    /** What stands before the digits, the digits, and what follows. In "12,-" the dash is no minus. */
    private static final Pattern PARTS = Pattern.compile("(\\D*?)((?:(?<!\\p{L})[.,])?\\d(?:.*\\d)?)(?:[.,]-{1,2})?(\\D*)");
    private static final Pattern WITH_POINT = digits('.', ',');
    private static final Pattern WITH_COMMA = digits(',', '.');
    private static final Pattern GROUPING = Pattern.compile("\\D");
    private static final Pattern MARKS = Pattern.compile("[-+() ]");
    private static final Set<String> NEGATIVE = Set.of("-", "()");

    /** Groups have three digits. In India, those before the last have two. */
    private static Pattern digits(char decimal, char group) {
        return Pattern.compile("(\\d*|[1-9]\\d{0,2}([" + group + " '’])(?:\\d{3}\\2)*\\d{3}|[1-9]\\d?(?:,\\d\\d)+,\\d{3})"
                + "(?:[" + decimal + "](\\d+))?([eE][+-]?\\d{1,2})?");
    }

    public static Optional<Amount> read(String text, boolean decimalComma) {
        // The normal form would turn 10² into 102.
        if (text.length() > MAX_LENGTH || text.chars().anyMatch(one -> Character.getType(one) == Character.OTHER_NUMBER)) {
            return Optional.empty();
        }
        Matcher parts = PARTS.matcher(Normalizer.normalize(text, Normalizer.Form.NFKC).replace('−', '-').replace('–', '-'));
        Matcher digits = (decimalComma ? WITH_COMMA : WITH_POINT).matcher(parts.matches() ? parts.group(2) : "-");
        if (!digits.matches()) {
            return Optional.empty();
        }
        String around = parts.group(1) + parts.group(3);
        String sign = MARKS.matcher(around).replaceAll("");
        String marks = around.replace(" ", "").replace(sign, "");
        if (!(sign.isEmpty() || sign.equals("%") || isCurrency(sign))
                || !(marks.isEmpty() || marks.equals("+") || NEGATIVE.contains(marks))) {
            return Optional.empty();
        }
        BigDecimal value = new BigDecimal("0" + GROUPING.matcher(digits.group(1)).replaceAll("") + "."
                + Objects.toString(digits.group(3), "0") + Objects.toString(digits.group(4), "")).stripTrailingZeros();
        return Optional.of(new Amount(NEGATIVE.contains(marks) ? value.negate() : value, sign));
    }

    public static boolean isCurrency(String sign) {
        return SIGNS.containsKey(sign) || Values.CURRENCIES.contains(sign);
    }

    /** The codes that a sign can stand for. */
    public static List<String> currencies(String sign) {
        return SIGNS.containsKey(sign) ? List.of(SIGNS.get(sign).split(" ")) : Values.CURRENCIES.contains(sign) ? List.of(sign)
                : List.of();
    }
}
