package io.lazuli.packing.recipe;

import io.lazuli.packing.PackingException;
import java.io.IOException;
import java.util.Optional;

/** Finds the toolchain of a source that has no recipe. */
final class OtherLanguages {

    private OtherLanguages() {}

    static Optional<ToolchainNeed> need(SourceFiles source) throws IOException, PackingException {
        if (source.hasAny("build.gradle", "build.gradle.kts", "settings.gradle", "settings.gradle.kts")) {
            return Optional.of(MavenRecipe.need(source));
        }
        if (source.hasAny("Gemfile")) {
            return Optional.of(need(source, Language.RUBY, "", ".ruby-version", "^(?:ruby-)?"));
        }
        if (source.hasAny("go.mod")) {
            return Optional.of(need(source, Language.GO, ">=", "go.mod", "^go +"));
        }
        if (source.hasAny("composer.json")) {
            return Optional.of(need(source, Language.PHP, ">=", "composer.json", "\"php\" *: *\"[~^>= ]*"));
        }
        return source.hasAny("Cargo.toml")
                ? Optional.of(need(source, Language.RUST, ">=", "Cargo.toml", "^rust-version *= *\"")) : Optional.empty();
    }

    /** @param before the pattern of what precedes the version in the file */
    private static ToolchainNeed need(SourceFiles source, Language language, String operator, String file, String before)
            throws IOException, PackingException {
        Optional<String> range = source.find(file, "(?m)" + before + "([0-9]+(?:\\.[0-9]+){0,2})").map(operator::concat);
        return range.isEmpty() ? ToolchainNeed.any(language) : ToolchainNeed.of(language, range.get(), range.get(), file);
    }
}
