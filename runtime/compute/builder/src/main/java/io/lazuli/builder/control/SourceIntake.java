package io.lazuli.builder.control;

import io.lazuli.api.ApiException;
import io.lazuli.api.Resource;
import io.lazuli.builder.toolchain.ToolchainCatalog;
import io.lazuli.builder.toolchain.ToolchainChoice;
import io.lazuli.builder.toolchain.ToolchainList;
import io.lazuli.builder.work.BuildFailure;
import io.lazuli.fabric.project.StoredProjects;
import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.packing.PackingException;
import io.lazuli.packing.SourceArchive;
import io.lazuli.packing.input.ListingPool;
import io.lazuli.packing.recipe.BuildPlan;
import io.lazuli.packing.recipe.Language;
import io.lazuli.packing.recipe.OfficialImages;
import io.lazuli.packing.recipe.Recipes;
import io.lazuli.packing.recipe.ToolchainNeed;
import io.lazuli.spec.instance.Tenancy;
import java.io.IOException;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import java.util.zip.ZipException;

/** Examines the source of a build, and queues the build for the nodes that can build it. Methods block. */
record SourceIntake(BuildCatalog catalog, BuildSources sources, BuildRunners runners, ToolchainCatalog toolchains,
        StoredProjects projects, FormatLevel level) {

    /** @param plan empty for Dockerfiles */
    private record Examined(Optional<BuildPlan> plan, OfficialImages official) {}

    /** @param choice empty if the node that builds makes it */
    private record Placed(String recipe, List<String> candidates, Optional<ToolchainChoice> choice) {}

    /** A source that cannot be built fails its build. It does nothing unless the build waits for its source. */
    void accept(BuildRecord build, Path source) throws IOException {
        Optional<BuildSpec> spec = catalog.spec(build);
        if (build.state() != BuildState.UPLOADING || spec.isEmpty()) {
            return;
        }
        try {
            Examined examined = examine(source, spec.get(), build.project());
            Placed placed = examined.plan().map(plan -> placeRecipe(build, plan, examined.official()))
                    .orElseGet(() -> placeDockerfiles(build));
            sources.write(build.id(), source);
            catalog.enqueue(build, placed.recipe(), placed.candidates(), placed.choice().map(spec.get()::with));
            runners.wake();
        } catch (PackingException | BuildFailure e) {
            catalog.end(build, BuildState.FAILED, e.getMessage());
        } catch (ZipException e) {
            catalog.end(build, BuildState.FAILED, "its source is damaged: " + e.getMessage());
        }
    }

    private static Examined examine(Path source, BuildSpec spec, String project) throws IOException, PackingException {
        ListingPool.Account account = ListingPool.SHARED.open(Resource.project(project).toString());
        try (account; SourceArchive archive = SourceArchive.open(source)) {
            return new Examined(
                    spec.targets().isEmpty() ? Optional.of(Recipes.plan(archive.tree(), spec.givenCommand())) : Optional.empty(),
                    OfficialImages.of(archive.tree()::isFile));
        } catch (ListingPool.BusyException e) {
            throw ApiException.busy(e.getMessage());
        }
    }

    private Placed placeDockerfiles(BuildRecord build) {
        List<BuildOffer> offers = offers(build, BuildNeeds.Method.DOCKERFILE, List.of());
        return new Placed("Dockerfile", candidates(build, offers, List.of(),
                () -> BuildPlacement.refusal(offers, List.of(), new ToolchainList(List.of()))), Optional.empty());
    }

    /** An older node chooses by the needs and the list alone, so no other choice is made while there may be one. */
    private Placed placeRecipe(BuildRecord build, BuildPlan plan, OfficialImages official) {
        boolean stored = level.hasReached(FormatLevel.RECIPES);
        ToolchainList images = Blocking.await(toolchains.toolchains());
        List<ToolchainNeed> tools = stored ? official.toolsFor(plan) : List.of();
        List<ToolchainNeed> probed = Stream.concat(plan.needs().stream(), tools.stream()).toList();
        Map<BuildNeeds.Method, List<BuildOffer>> asked = new EnumMap<>(BuildNeeds.Method.class);
        Function<BuildNeeds.Method, List<BuildOffer>> offers = method -> asked.computeIfAbsent(method,
                key -> offers(build, method, method == BuildNeeds.Method.NODE_TOOLCHAIN ? probed : List.of()));
        ToolchainSelection selection = new ToolchainSelection(
                stored ? images : new ToolchainList(images.images()), official, tools, offers, runners.expectedCount());
        ToolchainSelection.Selected selected = selection.select(plan.needs(), stored ? plan.wishes() : plan.needs());
        List<BuildOffer> able = offers.apply(selected.method());
        List<String> candidates = candidates(build, able, selected.ofNode(),
                () -> BuildPlacement.refusal(able, selected.ofNode(), images) + selection.advice(selected.ofNode()));
        return new Placed(plan.recipe(), candidates, Optional.of(selected.choice()).filter(choice -> stored));
    }

    private List<BuildOffer> offers(BuildRecord build, BuildNeeds.Method method, List<ToolchainNeed> ofNode) {
        Tenancy tenancy = Blocking.await(projects.read()).getOpen(build.project()).tenancy();
        List<String> languages = ToolchainNeed.languagesOf(ofNode).stream().map(Language::word).toList();
        return Blocking.await(runners.offers(new BuildNeeds(tenancy, method, languages)));
    }

    private List<String> candidates(
            BuildRecord build, List<BuildOffer> offers, List<ToolchainNeed> ofNode, Supplier<String> refusal) {
        List<String> candidates =
                BuildPlacement.candidates(offers, ofNode, catalog.of(build.project(), build.deployment()), catalog.unfinished());
        if (!candidates.isEmpty()) {
            return candidates;
        }
        throw offers.size() < runners.expectedCount() ? ApiException.busy("a compute node has not told what it can build")
                : new BuildFailure(refusal.get());
    }
}
