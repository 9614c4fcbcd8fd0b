package io.lazuli.spec.conf;

import io.lazuli.kernel.SettingsReader;
import io.lazuli.spec.role.RoleOptions;
import io.lazuli.spec.role.WebOptions;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The rules for a role's {@code command}: a program and its arguments. */
public final class ProgramCommand {

    /** {@code $(NAME)}, with the name as second group. The first has a further {@code $} before it, which escapes it. */
    public static final Pattern REFERENCE = Pattern.compile("(\\$?)\\$\\(([A-Za-z0-9._-]+)\\)");

    /** Runs the package as the executable jar that it is. */
    public static final List<String> OWN_JAR = List.of("java", "-jar", "$(" + ProgramVariables.PACKAGE + ")");

    /** Of a role with a WAR. The node that starts it adds the arguments, because they depend on its installation. */
    static final List<String> SERVLET_CONTAINER = List.of("java");

    /** Where npm puts the programs of a package's dependencies. It is on the {@code PATH} of a package that has it. */
    public static final String TOOLS = "node_modules/.bin";

    private static final String KEY = "command";

    private ProgramCommand() {}

    /** {@code $(NAME)} becomes the variable's value if there is one; {@code $$(NAME)} becomes {@code $(NAME)}. */
    public static String expand(String word, Map<String, String> environment) {
        return REFERENCE.matcher(word).replaceAll(found -> Matcher.quoteReplacement(
                found.group(1).isEmpty() ? environment.getOrDefault(found.group(2), found.group()) : found.group().substring(1)));
    }

    /** Whether the node's own JDK runs it. */
    public static boolean isJava(List<String> command) {
        return !command.isEmpty() && command.getFirst().equals(OWN_JAR.getFirst());
    }

    /** Whether it is {@link #OWN_JAR}, with any options and arguments. */
    public static boolean runsOwnJar(List<String> command) {
        return isJava(command) && Collections.indexOfSubList(command, OWN_JAR.subList(1, OWN_JAR.size())) > 0;
    }

    /** Whether the package is unpacked for it. A jar or a WAR that is the whole package is not. */
    public static boolean needsFiles(RoleOptions options) {
        return !runsOwnJar(options.command()) && !options.web().war().equals(WebOptions.WHOLE_PACKAGE);
    }

    /** One of these keys that the command refers to. A secret setting must not get onto a command line that way. */
    public static Optional<String> referenceTo(List<String> command, Set<String> keys) {
        return command.stream().flatMap(word -> REFERENCE.matcher(word).results()).filter(found -> found.group(1).isEmpty())
                .map(found -> found.group(2)).filter(keys::contains).findFirst();
    }

    static List<String> read(SettingsReader role) {
        List<String> command = role.strings(KEY);
        if (command.isEmpty() || command.getFirst().isBlank() || command.getFirst().startsWith("-")) {
            throw role.wrong(KEY, "must begin with a program, as in [\"python3\", \"app.py\"]");
        }
        if (command.size() > PackageLimits.MAX_COMMAND_WORDS
                || command.stream().mapToLong(String::length).sum() > PackageLimits.MAX_COMMAND_CHARS) {
            throw role.wrong(KEY, "can have at most " + PackageLimits.MAX_COMMAND_WORDS + " words and "
                    + PackageLimits.MAX_COMMAND_CHARS + " characters");
        }
        if (command.stream().anyMatch(word -> word.contains("\0"))) {
            throw role.wrong(KEY, "must not contain the character NUL");
        }
        if (command.getFirst().chars().anyMatch(c -> c == '=' || Character.isISOControl(c))) {
            throw role.wrong(KEY, "a program's name has no '=' and no control characters; variables belong in 'settings'");
        }
        return command;
    }
}
