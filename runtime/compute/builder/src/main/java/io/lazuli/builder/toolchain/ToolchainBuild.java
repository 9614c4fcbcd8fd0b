package io.lazuli.builder.toolchain;

import io.lazuli.api.ApiException;
import io.lazuli.api.image.PullApi;
import io.lazuli.builder.work.BuildFailure;
import io.lazuli.builder.work.NodeBuild;
import io.lazuli.builder.work.Workspace;
import io.lazuli.host.container.Containers;
import io.lazuli.host.image.UnpackedImage;
import io.lazuli.image.pull.ImagePulls;
import io.lazuli.image.store.ImageStore;
import io.lazuli.packing.Packed;
import io.lazuli.packing.PackingException;
import io.lazuli.packing.image.ImageException;
import io.lazuli.packing.input.ListingPool;
import io.lazuli.packing.recipe.BuildPlan;
import io.lazuli.packing.recipe.Language;
import io.lazuli.packing.recipe.ToolchainNeed;
import io.lazuli.spec.conf.InvalidPackageException;
import io.lazuli.spec.role.ImageOptions;
import java.io.IOException;
import java.util.List;

/** Builds a package by a recipe or a command, in an image of the cloud's owner. For the build's thread; blocks. */
public record ToolchainBuild(ImagePulls pulls, ImageStore store) {

    /**
     * The package's file goes with the workspace. The image that it may name is stored.
     *
     * @param sender pulls the toolchain, and may deploy the result
     */
    public Packed run(Workspace workspace, BuildPlan plan, String reference, ImageStore.Sender sender)
            throws IOException, PackingException, InterruptedException {
        ImageOptions pulled = pull(workspace, reference, sender);
        Containers containers = workspace.host().containers();
        workspace.await(containers.fetch(sender.project(), pulled));
        String architecture = containers.support().architecture();
        String manifest = pulled.manifests().get(architecture);
        try (UnpackedImage image = containers.open(sender.project(), pulled)) {
            ToolchainShell shell = new ToolchainShell(workspace, image, reference);
            ToolchainImage.Traits traits = shell.traits();
            for (Language language : plan.needs().stream().map(ToolchainNeed::language).distinct().toList()) {
                List<String> found = shell.versions(language);
                require(plan.needs(), language, found, reference);
                workspace.say("Using " + language.title() + " " + String.join(", ", found) + " of " + reference + ".");
            }
            // A cache may have code that was compiled for one image.
            shell.build(plan.script(), workspace.cache("image " + manifest));
            Packed built = NodeBuild.pack(workspace, plan);
            ListingPool.Account account = ListingPool.SHARED.open(workspace.tenant());
            try (account) {
                return new ToolchainImage(store, sender, reference, architecture, manifest)
                        .extendWith(built, traits, workspace.newDirectory("layer"));
            }
        } catch (InvalidPackageException | ImageException e) {
            throw new BuildFailure(e.getMessage());
        }
    }

    private ImageOptions pull(Workspace workspace, String reference, ImageStore.Sender sender) throws InterruptedException {
        workspace.say("Pulling the toolchain " + reference + ".");
        try {
            PullApi.Progress pulled = pulls.pull(sender, reference, "", progress -> {
                if (!progress.done() && progress.missingBytes() > 0) {
                    workspace.say("Pulled " + (progress.fetchedBytes() >> 20) + " of " + (progress.missingBytes() >> 20)
                            + " MiB.");
                }
            });
            workspace.say("Its digest is " + pulled.digest() + ".");
            return ImageOptions.of(reference, pulled.digest(), pulled.manifests(), 0);
        } catch (ApiException e) {
            throw new BuildFailure(e.getMessage() + "; the cloud's owner has named this image with 'lazuli toolchain add'");
        }
    }

    private static void require(List<ToolchainNeed> needs, Language language, List<String> found, String reference) {
        for (ToolchainNeed need : needs) {
            if (need.language() == language && found.stream().noneMatch(need::accepts)) {
                throw new BuildFailure("the application needs " + need.describe() + ", but the image " + reference + " has "
                        + (found.isEmpty() ? "none" : String.join(", ", found)) + "; the cloud's owner can name another with "
                        + "'lazuli toolchain add " + needs.getFirst().language().word() + " VERSION IMAGE'");
            }
        }
    }
}
