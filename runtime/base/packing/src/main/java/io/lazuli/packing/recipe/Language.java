package io.lazuli.packing.recipe;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A language for which a node or an image can have a toolchain. The last four have no recipe, and need a build command. */
public enum Language {
    NODE("Node.js", "node --version"),
    PYTHON("Python", "python3 --version"),
    JAVA("Java", "javac -version"),
    /** An SDK also builds for the older runtimes beside it. */
    DOTNET(".NET", "dotnet --list-sdks | grep '^[0-9]' && dotnet --list-runtimes"),
    RUBY("Ruby", "ruby --version"),
    GO("Go", "go version"),
    PHP("PHP", "php --version"),
    RUST("Rust", "rustc --version");

    private static final Pattern VERSION_LINE = Pattern.compile("(?m)^(?:v|Python |javac (?:1\\.)?|Microsoft\\.NETCore\\.App "
            + "|ruby |go version go|PHP |rustc )?([0-9]{1,6}(?:\\.[0-9]{1,6}){0,2})");
    private static final int MAX_VERSIONS = 32;

    private final String title;
    private final String probe;

    Language(String title, String probe) {
        this.title = title;
        this.probe = probe;
    }

    /** Takes its word or its title, in any letter case. */
    public static Optional<Language> named(String name) {
        return Stream.of(values()).filter(one -> one.word().equalsIgnoreCase(name) || one.title.equalsIgnoreCase(name)).findAny();
    }

    /** Its name in commands and stored documents. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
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
        return VERSION_LINE.matcher(output).results().map(line -> line.group(1)).distinct().limit(MAX_VERSIONS).toList();
    }
}
