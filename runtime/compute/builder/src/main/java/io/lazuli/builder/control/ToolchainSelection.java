package io.lazuli.builder.control;

import io.lazuli.builder.toolchain.ToolchainChoice;
import io.lazuli.builder.toolchain.ToolchainList;
import io.lazuli.packing.recipe.OfficialImages;
import io.lazuli.packing.recipe.ToolchainNeed;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Decides between a listed image, the tools of a node and an official image, in that order. Pure, as far as the offers are.
 *
 * @param tools what a node's own toolchain needs beside the languages
 * @param offers gives those of the nodes that answer. It is asked only for the methods that matter
 * @param nodeCount how many should answer
 */
record ToolchainSelection(ToolchainList images, OfficialImages official, List<ToolchainNeed> tools,
        Function<BuildNeeds.Method, List<BuildOffer>> offers, int nodeCount) {

    /** @param ofNode what the node's own tools must meet */
    record Selected(ToolchainChoice choice, List<ToolchainNeed> ofNode) {

        BuildNeeds.Method method() {
            return choice.hasImage() ? BuildNeeds.Method.TOOLCHAIN_IMAGE : BuildNeeds.Method.NODE_TOOLCHAIN;
        }
    }

    /**
     * If nothing fits, it selects the nodes' tools. Then {@link BuildPlacement#refusal} or the script tells what is missing.
     *
     * @param wishes the needs, and the versions that the source only prefers
     */
    Selected select(List<ToolchainNeed> needs, List<ToolchainNeed> wishes) {
        Optional<Selected> wished = wishes.equals(needs) ? Optional.empty() : listed(wishes).filter(this::hasNode)
                .or(() -> Optional.of(onNode(withTools(wishes))).filter(this::hasNode)).or(() -> official(wishes));
        return wished.or(() -> listed(needs)).or(() -> Optional.of(onNode(withTools(needs))).filter(this::hasNode))
                .or(() -> official(needs)).orElseGet(() -> onNode(needs));
    }

    /** What a refusal for these needs adds about the official image: a sentence after a full stop, or nothing. */
    String advice(List<ToolchainNeed> needs) {
        if (!needs.isEmpty() && offers.apply(BuildNeeds.Method.NODE_TOOLCHAIN).stream().allMatch(
                offer -> !offer.problem().isEmpty())) {
            return "";
        }
        return official.choose(needs).map(image -> {
            if (!images.official()) {
                return ". After 'lazuli toolchain official on' by the cloud's owner, it is built in " + image;
            }
            return ". It is not built in " + image + ", because " + (isLacking(needs)
                    ? BuildPlacement.refusal(offers.apply(BuildNeeds.Method.TOOLCHAIN_IMAGE), List.of(), images)
                    : "a node that takes no build now may have the tools");
        }).orElse("");
    }

    private Optional<Selected> listed(List<ToolchainNeed> wanted) {
        return images.choose(wanted).map(image -> new Selected(ToolchainChoice.listed(image), List.of()));
    }

    private List<ToolchainNeed> withTools(List<ToolchainNeed> wanted) {
        return Stream.concat(wanted.stream(), tools.stream()).toList();
    }

    private static Selected onNode(List<ToolchainNeed> wanted) {
        return new Selected(ToolchainChoice.NODE, wanted);
    }

    private Optional<Selected> official(List<ToolchainNeed> wanted) {
        return official.choose(wanted).filter(image -> images.official() && isLacking(wanted))
                .map(image -> new Selected(ToolchainChoice.ofOfficial(image), List.of())).filter(this::hasNode);
    }

    /** An image changes how the result runs, so that must not depend on a node that is silent, drained or short of disk. */
    private boolean isLacking(List<ToolchainNeed> wanted) {
        List<BuildOffer> all = offers.apply(BuildNeeds.Method.NODE_TOOLCHAIN);
        return all.size() >= nodeCount && all.stream().noneMatch(offer -> BuildPlacement.mayMeet(offer, withTools(wanted)));
    }

    private boolean hasNode(Selected selected) {
        return offers.apply(selected.method()).stream().anyMatch(offer -> BuildPlacement.takes(offer, selected.ofNode()));
    }
}
