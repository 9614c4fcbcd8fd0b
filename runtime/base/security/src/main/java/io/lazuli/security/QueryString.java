package io.lazuli.security;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * A request's query parameters, decoded once, in the order in which they came. Names are compared without regard to
 * case, as the storage services do. Bounded by {@link #MAX_PARAMETERS}. Immutable.
 */
public final class QueryString {

    public static final int MAX_PARAMETERS = 100;

    /** Parameters with free text: names in lists, and the response headers of a SAS. */
    private static final Set<String> FORM_ENCODED =
            Set.of("prefix", "marker", "delimiter", "rscc", "rscd", "rsce", "rscl", "rsct");

    private static final QueryString EMPTY = new QueryString(List.of());

    /** @param rawValue as it was sent, still escaped */
    public record Parameter(String name, String value, String rawValue) {}

    private final List<Parameter> parameters;
    private final QueryString literal;
    /** The {@link #bitOf} of each name. Most lookups are for a name that is absent, and end here. */
    private final long nameBits;

    private QueryString(List<Parameter> parameters) {
        this.parameters = parameters;
        this.literal = this;
        this.nameBits = bitsOf(parameters);
    }

    private QueryString(List<Parameter> parameters, QueryString literal) {
        this.parameters = parameters;
        this.literal = literal;
        this.nameBits = literal.nameBits;
    }

    private static long bitsOf(List<Parameter> parameters) {
        long bits = 0;
        for (Parameter parameter : parameters) {
            bits |= bitOf(parameter.name);
        }
        return bits;
    }

    /** One bit by length and last letter, whatever its case. Other alphabets have other rules of case, and get all bits. */
    private static long bitOf(String name) {
        char last = name.isEmpty() ? 0 : name.charAt(name.length() - 1);
        return last < 0x80 ? 1L << Character.toLowerCase(last) + 26 * name.length() : -1;
    }

    public static QueryString empty() {
        return EMPTY;
    }

    /**
     * @param raw what follows the question mark, or null
     * @throws IllegalArgumentException if it has a broken escape or too many parameters
     */
    public static QueryString parse(String raw) {
        if (raw == null || raw.isEmpty()) {
            return EMPTY;
        }
        List<Parameter> parameters = new ArrayList<>(12);
        int start = 0;
        while (start < raw.length()) {
            int end = raw.indexOf('&', start);
            if (end < 0) {
                end = raw.length();
            }
            if (end > start) {
                if (parameters.size() == MAX_PARAMETERS) {
                    throw new IllegalArgumentException("more than " + MAX_PARAMETERS + " query parameters");
                }
                int equals = raw.indexOf('=', start);
                if (equals < 0 || equals > end) {
                    parameters.add(new Parameter(PercentCoding.decode(raw, start, end), "", ""));
                } else {
                    parameters.add(new Parameter(
                            PercentCoding.decode(raw, start, equals),
                            PercentCoding.decode(raw, equals + 1, end),
                            raw.substring(equals + 1, end)));
                }
            }
            start = end + 1;
        }
        return new QueryString(List.copyOf(parameters));
    }

    /** With {@code +} read as {@code %20} in the parameters that some clients encode as HTML forms do. */
    public QueryString withPlusAsSpace() {
        List<Parameter> changed = null;
        for (int i = 0; i < parameters.size(); i++) {
            Parameter parameter = parameters.get(i);
            if (parameter.rawValue.indexOf('+') >= 0 && isFormEncoded(parameter)) {
                changed = changed == null ? new ArrayList<>(parameters) : changed;
                String raw = parameter.rawValue.replace("+", "%20");
                changed.set(i, new Parameter(parameter.name, PercentCoding.decode(raw), raw));
            }
        }
        return changed == null ? this : new QueryString(List.copyOf(changed), this);
    }

    /** A comparison needs spaces, so a table's filter shows how its client encodes them. */
    private static boolean isFormEncoded(Parameter parameter) {
        String name = parameter.name.toLowerCase(Locale.ROOT);
        return FORM_ENCODED.contains(name)
                || ((name.equals("$filter") || name.equals("$select")) && parameter.value.indexOf(' ') < 0);
    }

    /** Undoes {@link #withPlusAsSpace}. The same object if that changed nothing. */
    public QueryString literal() {
        return literal;
    }

    /** The first value of that name, or null. */
    public String first(String name) {
        if ((nameBits & bitOf(name)) == 0) {
            return null;
        }
        for (int i = 0; i < parameters.size(); i++) {
            Parameter parameter = parameters.get(i);
            if (parameter.name.equalsIgnoreCase(name)) {
                return parameter.value;
            }
        }
        return null;
    }

    public List<Parameter> parameters() {
        return parameters;
    }
}
