package io.lazuli.cli.terminal;

import io.lazuli.kernel.config.AmbiguousTextException;
import io.lazuli.kernel.config.Durations;
import io.lazuli.kernel.config.Numbers;
import java.math.BigDecimal;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Reads the options that are numbers. */
public final class NumberOptions {

    private NumberOptions() {}

    /** For all options of whole numbers in the commands that it has now. */
    public static void addTo(CommandLine line) {
        ITypeConverter<Integer> ints = text -> (int) whole(text, false, Integer.MAX_VALUE);
        ITypeConverter<Long> longs = text -> whole(text, false, Long.MAX_VALUE);
        line.registerConverter(int.class, ints).registerConverter(Integer.class, ints)
                .registerConverter(long.class, longs).registerConverter(Long.class, longs);
    }

    /** Whole seconds: {@code 90} or {@code 2min}. */
    public static final class Seconds implements ITypeConverter<Integer> {
        @Override
        public Integer convert(String text) {
            return (int) whole(text, true, Integer.MAX_VALUE);
        }
    }

    /** Seconds with a fraction: {@code 0.5} or {@code 500ms}. */
    public static final class FractionalSeconds implements ITypeConverter<Double> {
        @Override
        public Double convert(String text) {
            return number(text, true).orElseThrow(() -> refusal(text, "a length of time such as 0.5, 10s or 2min")).doubleValue();
        }
    }

    private static long whole(String text, boolean seconds, long max) {
        // Defaults come here at each start. Plain digits do not wait for the parsers to load.
        if (text.matches("\\d{1,9}")) {
            return Long.parseLong(text);
        }
        BigDecimal number = number(text, seconds).filter(found -> found.stripTrailingZeros().scale() <= 0)
                .orElseThrow(() -> refusal(text, seconds ? "a number of whole seconds, such as 90 or 2min" : "a whole number"));
        if (number.abs().compareTo(BigDecimal.valueOf(max)) > 0) {
            throw new TypeConversionException("'" + text + "' is too large");
        }
        return number.longValue();
    }

    private static Optional<BigDecimal> number(String text, boolean seconds) {
        try {
            return Numbers.parse(text).or(() -> seconds
                    ? Durations.parse(text).map(length -> BigDecimal.valueOf(length.toMillis(), 3)) : Optional.empty());
        } catch (AmbiguousTextException e) {
            throw new TypeConversionException(e.getMessage());
        }
    }

    private static TypeConversionException refusal(String text, String expected) {
        return new TypeConversionException("'" + text + "' is not " + expected);
    }
}
