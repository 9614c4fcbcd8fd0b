package io.lazuli.packing.recipe;

import com.typesafe.config.Config;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds the images that the makers of a language publish, by the resource {@code official-images.conf}. Pure.
 *
 * @param files those of the source on which an entry depends
 */
public record OfficialImages(Set<String> files) {

    private static final Config DATA = ScriptText.config("official-images");
    private static final int MAX_NUMBERS = 3;
    private static final String WITH_FILE = "with-file";

    /** @param hasFile whether the source has a file at that path. It is asked only during this call */
    public static OfficialImages of(Predicate<String> hasFile) {
        return new OfficialImages(Stream.of("images", "companions").flatMap(list -> DATA.getConfigList(list).stream())
                .filter(entry -> entry.hasPath(WITH_FILE)).map(entry -> entry.getString(WITH_FILE)).filter(hasFile)
                .collect(Collectors.toUnmodifiableSet()));
    }

    /** The image for the language of the first need. It is empty unless all needs can be met, perhaps with companions. */
    public Optional<String> choose(List<ToolchainNeed> needs) {
        List<Language> languages = ToolchainNeed.languagesOf(needs);
        return languages.stream().skip(1).allMatch(other -> companionFor(other, needs).isPresent())
                ? languages.stream().findFirst().flatMap(language -> imageOf(language, needs)) : Optional.empty();
    }

    /** The one that brings this language to the image of another, in a version that meets the needs. */
    public Optional<Companion> companionFor(Language language, List<ToolchainNeed> needs) {
        return entries("companions", "language", language).findFirst()
                .flatMap(entry -> imageOf(language, needs).map(image -> new Companion(entry.getString("name"), image)));
    }

    /** Those with the tools that the official image of this language lacks. */
    public List<Companion> toolsBeside(Language language) {
        return entries("companions", "beside", language)
                .map(entry -> new Companion(entry.getString("name"), entry.getString("image"))).toList();
    }

    private Stream<? extends Config> entries(String list, String key, Language language) {
        return DATA.getConfigList(list).stream()
                .filter(entry -> entry.hasPath(key) && entry.getString(key).equals(language.word()))
                .filter(entry -> !entry.hasPath(WITH_FILE) || files.contains(entry.getString(WITH_FILE)));
    }

    private Optional<String> imageOf(Language language, List<ToolchainNeed> needs) {
        List<ToolchainNeed> own = needs.stream().filter(need -> need.language() == language).toList();
        return entries("images", "language", language).findFirst().flatMap(entry -> versions(entry, own)
                .filter(version -> own.stream().allMatch(need -> need.accepts(newestOf(version))))
                .findFirst().map(version -> entry.getString("image").replace("{}", version)));
    }

    /** The known versions, and then those that the needs name. Of these the shorter ones come first, since they get fixes. */
    private static Stream<String> versions(Config entry, List<ToolchainNeed> needs) {
        List<String> known = entry.getStringList("versions");
        int fewest = numbersOf(known.getFirst()).size();
        int most = entry.hasPath("max-numbers") ? entry.getInt("max-numbers") : MAX_NUMBERS;
        Stream<List<String>> named = needs.stream().flatMap(ToolchainNeed::namedVersions).map(OfficialImages::numbersOf)
                .flatMap(numbers -> IntStream.rangeClosed(1, Math.min(most, numbers.size()))
                        .filter(count -> count >= Math.min(fewest, numbers.size())).mapToObj(count -> numbers.subList(0, count)));
        return Stream.concat(
                known.stream(), named.sorted(Comparator.comparingInt(List::size)).map(numbers -> String.join(".", numbers)));
    }

    /** A tag such as {@code 22.4} moves on to each new release that begins so. */
    private static String newestOf(String version) {
        return numbersOf(version).size() == MAX_NUMBERS ? version : version + ToolchainNeed.HIGHEST;
    }

    private static List<String> numbersOf(String version) {
        return List.of(version.split("\\.", -1));
    }
}
