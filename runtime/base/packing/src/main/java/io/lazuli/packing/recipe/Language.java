package io.lazuli.packing.recipe;

import com.typesafe.config.Config;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** A language for which a node or an image can have a toolchain. The resource {@code recipes.conf} has one entry for each. */
public final class Language {

    private static final List<Language> ALL =
            ScriptText.config("recipes").getConfigList("languages").stream().map(Language::of).toList();

    public static final Language NODE = named("node").orElseThrow();
    public static final Language PYTHON = named("python").orElseThrow();
    public static final Language JAVA = named("java").orElseThrow();
    public static final Language DOTNET = named("dotnet").orElseThrow();

    private static final int MAX_VERSIONS = 32;

    private final String word;
    private final String title;
    private final String probe;
    private final Pattern versionLine;

    private Language(String word, String title, String probe, String beforeVersion) {
        this.word = word;
        this.title = title;
        this.probe = probe;
        this.versionLine = Pattern.compile("(?m)^" + beforeVersion + "([0-9]{1,6}(?:\\.[0-9]{1,6}){0,2})");
    }

    private static Language of(Config entry) {
        return new Language(
                entry.getString("word"), entry.getString("title"), entry.getString("probe"), entry.getString("before-version"));
    }

    /** A node is asked for a tool as for a language. It has the version 1 if the test succeeds. */
    static Language ofTool(String word, String test) {
        return new Language(word, word, test + " >/dev/null && echo 1", "");
    }

    public static List<Language> all() {
        return ALL;
    }

    /** Takes its word or its title, in any letter case. */
    public static Optional<Language> named(String name) {
        return ALL.stream().filter(one -> one.word.equalsIgnoreCase(name) || one.title.equalsIgnoreCase(name)).findAny();
    }

    /** Its name in commands and stored documents. */
    public String word() {
        return word;
    }

    public String title() {
        return title;
    }

    /** A line for {@code sh} that prints the installed versions, and fails if there are none. */
    public String probe() {
        return probe + " 2>&1";
    }

    /** Reads what {@link #probe} has printed. */
    public List<String> versionsIn(String output) {
        return versionLine.matcher(output).results().map(line -> line.group(1)).distinct().limit(MAX_VERSIONS).toList();
    }

    @Override
    public String toString() {
        return word;
    }
}
