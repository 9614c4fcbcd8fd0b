package io.lazuli.packing;

import com.typesafe.config.ConfigUtil;
import java.util.Collection;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Writes values of a {@code service.conf}, so that any text stays text. */
public final class ConfText {

    /** In a command this would name a setting, unless it has a second dollar sign. */
    private static final Pattern SUBSTITUTION = Pattern.compile("\\$\\([A-Za-z0-9._-]+\\)");
    private static final Pattern PLAIN_KEY = Pattern.compile("(?!include|true|false|null)[A-Za-z][\\w-]*");

    private ConfText() {}

    /** A word of a command that reaches the program as it is. */
    public static String literalWord(String word) {
        return SUBSTITUTION.matcher(word).replaceAll("\\$$0");
    }

    public static String list(Collection<String> texts) {
        return texts.stream().map(ConfigUtil::quoteString).collect(Collectors.joining(", ", "[", "]"));
    }

    /** One line or block for each entry. The values are in HOCON. */
    public static String entries(Map<String, String> values) {
        StringBuilder text = new StringBuilder();
        values.forEach((key, value) -> text.append(PLAIN_KEY.matcher(key).matches() ? key : ConfigUtil.quoteString(key))
                .append(value.startsWith("{") ? " " : " = ").append(value).append('\n'));
        return text.toString();
    }

    public static String block(Map<String, String> values) {
        return "{\n" + entries(values).indent(2) + "}";
    }
}
