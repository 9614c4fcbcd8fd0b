package io.lazuli.packing.recipe;

import io.lazuli.packing.PackingException;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.semver4j.Semver;
import org.semver4j.range.RangeListFactory;

/**
 * A toolchain that a source asks for.
 *
 * @param range the versions that fit, in the syntax of npm
 * @param excluded ranges that do not fit
 * @param wanted the version as the source writes it, with the file; empty if any will do
 */
public record ToolchainNeed(Language language, String range, List<String> excluded, String wanted) {

    private static final Pattern VERSION = Pattern.compile("[0-9]{1,6}(\\.[0-9]{1,6}){0,2}");
    private static final Pattern RANGE = Pattern.compile("(?!.*[0-9]{7})[-+0-9A-Za-z*.<>=^~| ]{1,200}");
    private static final int MAX_SHOWN_CHARS = 80;
    static final String HIGHEST = ".999999.999999";

    public static ToolchainNeed any(Language language) {
        return new ToolchainNeed(language, "*", List.of(), "");
    }

    /** @param written what {@code file} says */
    static ToolchainNeed of(Language language, String range, String written, String file) throws PackingException {
        if (!isRange(range)) {
            throw unreadable(language, written, file);
        }
        return new ToolchainNeed(language, range, List.of(), shown(written) + " (" + shown(file) + ")");
    }

    static boolean isRange(String text) {
        return RANGE.matcher(text).matches() && !RangeListFactory.create(text).get().isEmpty();
    }

    static PackingException unreadable(Language language, String written, String file) {
        return new PackingException(file + " asks for " + language.title() + " '" + shown(written)
                + "', which is no version number or range");
    }

    private static String shown(String text) {
        return text.substring(0, Math.min(text.length(), MAX_SHOWN_CHARS)).replaceAll("\\p{Cc}", " ");
    }

    ToolchainNeed without(List<String> ranges) {
        return new ToolchainNeed(language, range, List.copyOf(ranges), wanted);
    }

    /** For an installed version, such as {@code 22.4.1}. Missing parts are 0. */
    public boolean accepts(String version) {
        Semver parsed = Semver.coerce(version);
        return parsed != null && parsed.satisfies(range) && excluded.stream().noneMatch(parsed::satisfies);
    }

    /** Whether it accepts some version that begins so, as {@code 22} or {@code 3.12}. */
    public boolean mayAccept(String prefix) {
        Stream<String> bounds = namedVersions().filter(bound -> bound.startsWith(prefix + "."));
        return Stream.concat(Stream.of(prefix), bounds).anyMatch(version -> accepts(version) || accepts(version + HIGHEST));
    }

    /** The versions in the text of its range. */
    Stream<String> namedVersions() {
        return VERSION.matcher(range).results().map(MatchResult::group);
    }

    /** Each once, in the order of the needs. */
    public static List<Language> languagesOf(List<ToolchainNeed> needs) {
        return needs.stream().map(ToolchainNeed::language).distinct().toList();
    }

    /** Such as {@code Node.js 22.x (package.json)}. */
    public String describe() {
        return (language.title() + " " + wanted).strip();
    }
}
