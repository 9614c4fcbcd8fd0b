package io.lazuli.host.packages;

import io.lazuli.spec.conf.ProgramCommand;
import io.lazuli.spec.role.RoleOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What becomes of the settings with which other platforms pass options to Java. Pure.
 *
 * <p>The heap is always the role's {@code memory}, because quotas and bills count that. So options that set it are left out.
 */
public final class JavaOptions {

    private static final String JAVA_OPTS = "JAVA_OPTS";
    private static final String CATALINA_OPTS = "CATALINA_OPTS";
    /** A JVM reads this one itself, after its command line. */
    private static final String READ_LAST = "_JAVA_OPTIONS";
    static final List<String> VARIABLES =
            List.of(JAVA_OPTS, CATALINA_OPTS, "JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", READ_LAST);

    private static final Pattern MAX_HEAP = Pattern.compile("-Xmx.*|-XX:(MaxHeapSize|MaxRAM|MaxRAMPercentage|MaxRAMFraction)=.*");
    private static final Pattern MIN_HEAP = Pattern.compile("-Xms.*|-XX:(Initial|Min)HeapSize=.*");
    private static final Pattern SIZE = Pattern.compile("(?:-Xm[sx]|-XX:\\w+HeapSize=)(\\d{1,15})([kmgtKMGT]?)");
    /** Common in the options of older applications. A JVM of today ends at once if it gets one. */
    private static final Pattern REMOVED = Pattern.compile("-XX:[+-]?((Max)?PermSize|UseConcMarkSweepGC|(Use)?CMS\\w+|UseParNewGC"
            + "|UseParallelOldGC|UseCGroupMemoryLimitForHeap|AggressiveOpts|UseBiasedLocking|PrintGC(Date|Time)Stamps)(=.*)?");

    /** Beside some other options a JVM drops an AOT cache, or refuses to start. */
    private static final Pattern SUITS_ARCHIVE =
            Pattern.compile("-(D|Xmx|Xss|XX:Tier).*|-XX:\\+Use(Serial|Parallel|G1)GC|-server", Pattern.DOTALL);

    private JavaOptions() {}

    /** Whether all options in these variables are known to work with an AOT cache. */
    static boolean suitArchive(Map<String, String> environment) {
        return VARIABLES.stream().flatMap(name -> words(environment.getOrDefault(name, "")).stream())
                .allMatch(SUITS_ARCHIVE.asMatchPredicate());
    }

    /** The settings whose options the node puts on the role's command line, in that order. */
    public static List<String> variablesOf(RoleOptions role) {
        List<String> names = role.web().runsWar() ? List.of(JAVA_OPTS, CATALINA_OPTS) : List.of(JAVA_OPTS);
        return !ProgramCommand.isJava(role.command()) ? List.of() : names.stream().filter(name -> !names(role, name)).toList();
    }

    /** The options in the value of such a setting, without those that {@link #warnings} names. */
    public static List<String> applying(String text, int memoryMib) {
        return words(text).stream().filter(word -> !conflicts(word, memoryMib) && !MAX_HEAP.matcher(word).matches()
                && !REMOVED.matcher(word).matches()).toList();
    }

    /** A sentence for each part of the settings that will not do what it says. None repeats a value but a heap's size. */
    public static List<String> warnings(String role, RoleOptions options, int memoryMib, Map<String, String> settings) {
        List<String> warnings = new ArrayList<>();
        for (String name : VARIABLES) {
            List<String> words = words(settings.getOrDefault(name, ""));
            String who = name + " of role '" + role + "'";
            if (words.isEmpty()) {
                continue;
            }
            Optional<String> ignored = whyIgnored(name, options);
            boolean byNode = variablesOf(options).contains(name);
            boolean byJvm = !name.endsWith("_OPTS") && ProgramCommand.isJava(options.command());
            if (ignored.isPresent()) {
                warnings.add(who + " does not apply: " + ignored.get());
            } else if (byNode || byJvm) {
                words.stream().filter(word -> conflicts(word, memoryMib) && (byNode || MAX_HEAP.matcher(word).matches()))
                        .forEach(word -> warnings.add(word + " in " + who + (name.equals(READ_LAST) && mibOf(word).isPresent()
                                ? " sets the heap, but quotas and bills count" : " does not apply: the heap is")
                                + " the role's memory, " + memoryMib + " MiB; change that with 'deploy --memory " + role + "="
                                + sizeOf(word) + "' or 'set NAME " + role + ".memory=" + sizeOf(word) + "'"));
                words.stream().filter(word -> byNode && REMOVED.matcher(word).matches())
                        .forEach(word -> warnings.add(word + " in " + who + " does not apply: Java no longer has this option"));
            }
        }
        return warnings;
    }

    private static Optional<String> whyIgnored(String name, RoleOptions options) {
        List<String> command = options.command();
        if (command.isEmpty()) {
            return Optional.of("the role is no program, and its JVM takes the options in lazuli.host.role-host.jvm-options");
        }
        if (!name.endsWith("_OPTS") || variablesOf(options).contains(name) || names(options, name)) {
            return Optional.empty();
        }
        if (ProgramCommand.isJava(command)) {
            return Optional.of("it is only for WARs; use " + JAVA_OPTS);
        }
        // Any other program may be a script that reads the variable.
        return ShellCalls.of(command).stream().anyMatch(call -> call.program().matches("(.*/)?java"))
                || command.getFirst().endsWith("/java")
                ? Optional.of("its command starts java itself; write $" + name + " after 'java' in the shell's line")
                : Optional.empty();
    }

    /** Whether the command passes the variable on by itself. */
    private static boolean names(RoleOptions role, String variable) {
        Pattern reference = Pattern.compile("\\$[({]?" + variable + "\\b");
        return role.command().stream().anyMatch(word -> reference.matcher(word).find());
    }

    private static boolean conflicts(String word, int memoryMib) {
        return MAX_HEAP.matcher(word).matches() ? mibOf(word).filter(mib -> mib == memoryMib).isEmpty()
                : MIN_HEAP.matcher(word).matches() && mibOf(word).filter(mib -> mib > memoryMib).isPresent();
    }

    private static String sizeOf(String word) {
        return mibOf(word).map(mib -> (long) Math.ceil(mib) + "M").orElse("SIZE");
    }

    private static Optional<Double> mibOf(String word) {
        Matcher size = SIZE.matcher(word);
        if (!size.matches()) {
            return Optional.empty();
        }
        int unit = size.group(2).isEmpty() ? 0 : 1 + "kmgt".indexOf(size.group(2).toLowerCase(Locale.ROOT));
        return Optional.of(Math.scalb(Double.parseDouble(size.group(1)), 10 * (unit - 2)));
    }

    /**
     * Splits as a shell does, but expands nothing. A quotation mark that is never closed is an ordinary character, and so is a
     * backslash that escapes nothing special. Empty words are left out.
     */
    static List<String> words(String text) {
        List<String> words = new ArrayList<>();
        StringBuilder word = new StringBuilder();
        char quote = 0;
        int at = 0;
        while (at < text.length()) {
            char c = text.charAt(at++);
            boolean escapes = c == '\\' && quote != '\'' && at < text.length()
                    && (quote == 0 ? "\"\\$`\n' \t" : "\"\\$`\n").indexOf(text.charAt(at)) >= 0;
            if (escapes) {
                char next = text.charAt(at++);
                word.append(next == '\n' ? "" : next);
            } else if (quote != 0 && c == quote) {
                quote = 0;
            } else if (quote == 0 && (c == '"' || c == '\'') && text.indexOf(c, at) >= 0) {
                quote = c;
            } else if (quote == 0 && Character.isWhitespace(c)) {
                words.add(word.toString());
                word.setLength(0);
            } else {
                word.append(c);
            }
        }
        words.add(word.toString());
        words.removeIf(String::isEmpty);
        return words;
    }
}
