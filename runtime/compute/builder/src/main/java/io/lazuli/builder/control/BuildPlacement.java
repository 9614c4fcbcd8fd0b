package io.lazuli.builder.control;

import io.lazuli.builder.toolchain.ToolchainList;
import io.lazuli.packing.recipe.Language;
import io.lazuli.packing.recipe.ToolchainNeed;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Decides which nodes can build a source, and in which order they are wanted. Pure. */
final class BuildPlacement {

    private BuildPlacement() {}

    /**
     * Nodes that keep the owners of files come first, then that with the last cache, then those with the fewest builds.
     *
     * @param earlier the builds of the deployment, the latest first
     */
    static List<String> candidates(
            List<BuildOffer> offers, List<ToolchainNeed> needs, List<BuildRecord> earlier, List<BuildRecord> unfinished) {
        String last = earlier.stream().map(BuildRecord::node).filter(node -> !node.isEmpty()).findFirst().orElse("");
        return offers.stream().filter(offer -> takes(offer, needs))
                .sorted(Comparator.comparing(BuildOffer::losesOwners).thenComparing(offer -> !offer.node().equals(last))
                        .thenComparingLong(offer -> load(offer.node(), unfinished)))
                .map(BuildOffer::node).toList();
    }

    static boolean takes(BuildOffer offer, List<ToolchainNeed> needs) {
        return offer.problem().isEmpty() && needs.stream().allMatch(need -> meets(offer, need));
    }

    /** Whether the node has the tools or has not told, whatever keeps it from building now. */
    static boolean mayMeet(BuildOffer offer, List<ToolchainNeed> needs) {
        return needs.stream().allMatch(need -> !offer.versions().containsKey(need.language().word()) || meets(offer, need));
    }

    private static long load(String node, List<BuildRecord> unfinished) {
        return unfinished.stream().filter(build -> build.runsOn(node) || build.candidates().indexOf(node) == 0).count();
    }

    /** Why there is no candidate, with what the cloud has instead. */
    static String refusal(List<BuildOffer> offers, List<ToolchainNeed> needs, ToolchainList images) {
        if (offers.isEmpty()) {
            return "the cloud has no compute node";
        }
        Optional<Language> lacking = offers.stream().filter(offer -> offer.problem().isEmpty())
                .flatMap(offer -> needs.stream().filter(need -> !meets(offer, need))).map(ToolchainNeed::language).findFirst();
        Map<String, String> nodesByCause = offers.stream().collect(Collectors.groupingBy(offer -> cause(offer, needs),
                LinkedHashMap::new, Collectors.mapping(BuildOffer::node, Collectors.joining(", "))));
        String causes = nodesByCause.entrySet().stream().map(entry -> entry.getValue() + ": " + entry.getKey())
                .collect(Collectors.joining("; "));
        return lacking.map(language -> "the application needs "
                + needs.stream().map(ToolchainNeed::describe).distinct().collect(Collectors.joining(" and "))
                + ", which the cloud lacks (" + causes + "; toolchain images: " + describe(language, images.versions(language))
                + "). Ask for another version, install it on a node, or name an image with 'lazuli toolchain add "
                + needs.getFirst().language().word() + " VERSION IMAGE'").orElse("no node can build it (" + causes + ")");
    }

    private static String cause(BuildOffer offer, List<ToolchainNeed> needs) {
        return !offer.problem().isEmpty() ? offer.problem() : needs.stream().map(ToolchainNeed::language).distinct()
                .map(language -> describe(language, versions(offer, language))).collect(Collectors.joining(" and "));
    }

    private static String describe(Language language, List<String> versions) {
        return versions.isEmpty() ? "no " + language.title() : language.title() + " " + String.join(", ", versions);
    }

    private static boolean meets(BuildOffer offer, ToolchainNeed need) {
        return versions(offer, need.language()).stream().anyMatch(need::accepts);
    }

    private static List<String> versions(BuildOffer offer, Language language) {
        return offer.versions().getOrDefault(language.word(), List.of());
    }
}
