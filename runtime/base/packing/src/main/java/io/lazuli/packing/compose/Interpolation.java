package io.lazuli.packing.compose;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Replaces the variables in one value. Its messages quote no values, because any may be a password. */
final class Interpolation {

    private static final int MAX_CHARS = 1 << 20;
    private static final int MAX_DEPTH = 32;
    private static final Pattern NAME = Pattern.compile("[A-Za-z_]\\w*+");
    private static final Pattern BRACED = Pattern.compile("(" + NAME + ")(?:(:?)([-+?])(.*+))?", Pattern.DOTALL);

    private final Function<String, String> variables;
    private final Function<String, Optional<String>> fallbacks;
    private final SourceLine line;
    private final Map<String, String> used = new TreeMap<>();
    private final Set<String> missing = new TreeSet<>();

    /**
     * @param used the variables whose values are in the text
     * @param missing those that are not set and have no default
     */
    record Result(String text, Map<String, String> used, Set<String> missing) {}

    private Interpolation(Function<String, String> variables, Function<String, Optional<String>> fallbacks, SourceLine line) {
        this.variables = variables;
        this.fallbacks = fallbacks;
        this.line = line;
    }

    /** @param variables gives null for one that is not set */
    static Result of(String template, Function<String, String> variables, SourceLine line) {
        return of(template, variables, name -> Optional.empty(), line);
    }

    /** @param fallbacks for the references without a default to variables that are not set */
    static Result of(
            String template, Function<String, String> variables, Function<String, Optional<String>> fallbacks, SourceLine line) {
        Interpolation run = new Interpolation(variables, fallbacks, line);
        return new Result(run.expand(template, 0), run.used, run.missing);
    }

    private String expand(String template, int depth) {
        StringBuilder text = new StringBuilder();
        Matcher name = NAME.matcher(template);
        int at = 0;
        while (at < template.length()) {
            if (template.startsWith("${", at)) {
                int end = closingBrace(template, at);
                text.append(braced(template.substring(at + 2, end), depth + 1));
                at = end + 1;
            } else if (template.charAt(at) == '$' && name.region(at + 1, template.length()).lookingAt()) {
                text.append(value(name.group()));
                at = name.end();
            } else {
                text.append(template.charAt(at));
                at += template.startsWith("$$", at) ? 2 : 1;
            }
            if (text.length() > MAX_CHARS) {
                throw line.refusal("the value has more than " + MAX_CHARS + " characters; mount it as a file");
            }
        }
        return text.toString();
    }

    private int closingBrace(String template, int start) {
        int open = 0;
        for (int at = start; at < template.length(); at++) {
            if (template.charAt(at) == '{') {
                open++;
            } else if (template.charAt(at) == '}' && --open == 0) {
                return at;
            }
        }
        throw line.refusal("a ${ has no }; write $$ for a dollar sign");
    }

    private String braced(String inner, int depth) {
        Matcher form = BRACED.matcher(inner);
        if (!form.matches() || depth > MAX_DEPTH) {
            throw line.refusal("write ${NAME}, ${NAME:-DEFAULT}, ${NAME:+OTHER} or ${NAME:?MESSAGE}, or $$ for a dollar sign");
        }
        String name = form.group(1);
        if (form.group(3) == null) {
            return value(name);
        }
        String value = variables.apply(name);
        boolean given = value != null && (form.group(2).isEmpty() || !value.isEmpty());
        String argument = form.group(4);
        if (form.group(3).equals("+")) {
            return given ? expand(argument, depth) : "";
        }
        if (!given && form.group(3).equals("?")) {
            throw line.refusal(name + " needs a value" + (argument.isBlank() ? "" : " (" + argument.strip() + ")")
                    + "; set it in .env or in your shell");
        }
        return given ? value(name) : expand(argument, depth);
    }

    private String value(String name) {
        String value = Optional.ofNullable(variables.apply(name)).or(() -> fallbacks.apply(name)).orElse(null);
        if (value == null) {
            missing.add(name);
            return "";
        }
        used.put(name, value);
        return value;
    }
}
