package io.lazuli.packing.compose;

import io.lazuli.kernel.config.Secrets;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;

/**
 * A variable of a template whose value is made once and kept as a secret. Texts have only its {@link #reference}.
 *
 * @param name as the template has it
 * @param key of the secret setting by which a role gets it
 * @param given the value that the caller has for it
 */
public record GeneratedVariable(String name, String key, Generator generator, Optional<String> given) {

    /** A node replaces this text by the value. */
    public String reference() {
        return "$(secret:" + key + ")";
    }

    /** The keys to which a text refers. */
    public static List<String> keysIn(String text) {
        return Secrets.REFERENCE.matcher(text).results().map(found -> found.group(1)).toList();
    }

    /** The key, if the text is one reference and nothing else. */
    public static Optional<String> keyOf(String text) {
        return Optional.of(Secrets.REFERENCE.matcher(text)).filter(Matcher::matches).map(found -> found.group(1));
    }

    /** Replaces the references in a text. One stays if its key has the value null. */
    public static String expand(String text, UnaryOperator<String> values) {
        return Secrets.REFERENCE.matcher(text).replaceAll(found ->
                Matcher.quoteReplacement(Optional.ofNullable(values.apply(found.group(1))).orElse(found.group())));
    }

    /** Without the given value. */
    @Override
    public String toString() {
        return name;
    }
}
