package io.lazuli.packing.recipe;

import com.typesafe.config.Config;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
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
    private static final String WITHOUT_FILES = "without-files";
    private static final Map<String, Language> TOOLS = DATA.getConfigList("tools").stream()
            .map(entry -> Language.ofTool(entry.getString("word"), entry.getString("probe")))
            .collect(Collectors.toUnmodifiableMap(Language::word, tool -> tool));

    /** @param hasFile whether the source has a file at that path. It is asked only during this call */
    public static OfficialImages of(Predicate<String> hasFile) {
        return new OfficialImages(Stream.of("images", "companions", "tools")
                .flatMap(list -> DATA.getConfigList(list).stream())
                .flatMap(entry -> Stream.concat(excludingFiles(entry),
                        entry.hasPath(WITH_FILE) ? Stream.of(entry.getString(WITH_FILE)) : Stream.empty()))
                .filter(hasFile).collect(Collectors.toUnmodifiableSet()));
    }

    private static Stream<String> excludingFiles(Config entry) {
        return entry.hasPath(WITHOUT_FILES) ? entry.getStringList(WITHOUT_FILES).stream() : Stream.empty();
    }

    /** The language or the tool with this word, for a node's probe. */
    public static Optional<Language> probed(String word) {
        return Language.named(word).or(() -> Optional.ofNullable(TOOLS.get(word)));
    }

    /** The programs that a node needs for the plan's recipe beside its languages. An official image has them all. */
    public List<ToolchainNeed> toolsFor(BuildPlan plan) {
        return plan.needs().stream().limit(plan.recipe().equals(BuildPlan.COMMAND) ? 0 : 1)
                .flatMap(need -> entries("tools", "beside", need.language()))
                .map(entry -> ToolchainNeed.any(TOOLS.get(entry.getString("word")))).toList();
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
    public List<Companion> companionsBeside(Language language) {
        return entries("companions", "beside", language)
                .map(entry -> new Companion(entry.getString("name"), entry.getString("image"))).toList();
    }

    private Stream<? extends Config> entries(String list, String key, Language language) {
        return DATA.getConfigList(list).stream()
                .filter(entry -> entry.hasPath(key) && entry.getString(key).equals(language.word()))
                .filter(entry -> !entry.hasPath(WITH_FILE) || files.contains(entry.getString(WITH_FILE)))
                .filter(entry -> excludingFiles(entry).noneMatch(files::contains));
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
