package io.lazuli.builder.control;

import io.lazuli.api.ApiException;
import io.lazuli.api.Resource;
import io.lazuli.builder.toolchain.ToolchainCatalog;
import io.lazuli.builder.toolchain.ToolchainList;
import io.lazuli.builder.work.BuildFailure;
import io.lazuli.fabric.project.StoredProjects;
import io.lazuli.kernel.Blocking;
import io.lazuli.packing.PackingException;
import io.lazuli.packing.SourceArchive;
import io.lazuli.packing.input.ListingPool;
import io.lazuli.packing.recipe.BuildPlan;
import io.lazuli.packing.recipe.Recipes;
import io.lazuli.packing.recipe.ToolchainNeed;
import io.lazuli.spec.instance.Tenancy;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.zip.ZipException;

/** Examines the source of a build, and queues the build for the nodes that can build it. Methods block. */
record SourceIntake(
        BuildCatalog catalog, BuildSources sources, BuildRunners runners, ToolchainCatalog toolchains, StoredProjects projects) {

    private record Wanted(String recipe, BuildNeeds.Method method, List<ToolchainNeed> ofNode) {}

    /** A source that cannot be built fails its build. It does nothing unless the build waits for its source. */
    void accept(BuildRecord build, Path source) throws IOException {
        Optional<BuildSpec> spec = catalog.spec(build);
        if (build.state() != BuildState.UPLOADING || spec.isEmpty()) {
            return;
        }
        try {
            ToolchainList images = Blocking.await(toolchains.toolchains());
            Wanted wanted = examine(source, spec.get(), images, build.project());
            List<String> candidates = place(build, wanted, images);
            sources.write(build.id(), source);
            catalog.enqueue(build, wanted.recipe(), candidates);
            runners.wake();
        } catch (PackingException | BuildFailure e) {
            catalog.end(build, BuildState.FAILED, e.getMessage());
        } catch (ZipException e) {
            catalog.end(build, BuildState.FAILED, "its source is damaged: " + e.getMessage());
        }
    }

    private static Wanted examine(Path source, BuildSpec spec, ToolchainList images, String project)
            throws IOException, PackingException {
        ListingPool.Account account = ListingPool.SHARED.open(Resource.project(project).toString());
        try (account; SourceArchive archive = SourceArchive.open(source)) {
            if (!spec.targets().isEmpty()) {
                return new Wanted("Dockerfile", BuildNeeds.Method.DOCKERFILE, List.of());
            }
            BuildPlan plan = Recipes.plan(archive.tree(), spec.givenCommand());
            return images.choose(plan.needs()).isPresent()
                    ? new Wanted(plan.recipe(), BuildNeeds.Method.TOOLCHAIN_IMAGE, List.of())
                    : new Wanted(plan.recipe(), BuildNeeds.Method.NODE_TOOLCHAIN, plan.needs());
        } catch (ListingPool.BusyException e) {
            throw ApiException.busy(e.getMessage());
        }
    }

    private List<String> place(BuildRecord build, Wanted wanted, ToolchainList images) {
        Tenancy tenancy = Blocking.await(projects.read()).getOpen(build.project()).tenancy();
        List<String> languages = wanted.ofNode().stream().map(need -> need.language().word()).distinct().toList();
        List<BuildOffer> offers = Blocking.await(runners.offers(new BuildNeeds(tenancy, wanted.method(), languages)));
        List<String> candidates = BuildPlacement.candidates(
                offers, wanted.ofNode(), catalog.of(build.project(), build.deployment()), catalog.unfinished());
        if (!candidates.isEmpty()) {
            return candidates;
        }
        throw offers.size() < runners.expectedCount() ? ApiException.busy("a compute node has not told what it can build")
                : new BuildFailure(BuildPlacement.refusal(offers, wanted.ofNode(), images));
    }
}
