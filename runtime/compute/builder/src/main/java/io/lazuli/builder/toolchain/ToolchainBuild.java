package io.lazuli.builder.toolchain;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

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
import io.lazuli.packing.recipe.Companion;
import io.lazuli.packing.recipe.Language;
import io.lazuli.packing.recipe.OfficialImages;
import io.lazuli.packing.recipe.ToolchainNeed;
import io.lazuli.spec.conf.InvalidPackageException;
import io.lazuli.spec.role.ImageOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Builds one package by a recipe or a command, in a listed or an official image. For the build's thread; blocks.
 *
 * @param sender pulls the images, and may deploy the result
 */
public record ToolchainBuild(ImagePulls pulls, ImageStore store, ImageStore.Sender sender, Workspace workspace, BuildPlan plan) {

    private static final String OF_LISTED = "the cloud's owner has named this image with 'lazuli toolchain add'";
    private static final String OF_OFFICIAL = "no other toolchain has the version that the source asks for. The cloud's owner "
            + "can name a mirror with 'lazuli toolchain official on --mirror HOST', or another image with 'lazuli toolchain add'";

    /**
     * The package's file goes with the workspace. The image that it may name is stored.
     *
     * @param mayUseOfficial whether official images may add a language to a listed one
     */
    public Packed run(ToolchainChoice choice, boolean mayUseOfficial) throws IOException, PackingException, InterruptedException {
        String reference = choice.image();
        ImageOptions pulled = fetch(reference, choice.official() ? OF_OFFICIAL : OF_LISTED);
        Containers containers = workspace.host().containers();
        String architecture = containers.support().architecture();
        String manifest = pulled.manifests().get(architecture);
        Map<Companion, UnpackedImage> companions = new LinkedHashMap<>();
        try (UnpackedImage image = containers.open(sender.project(), pulled)) {
            ToolchainShell shell = new ToolchainShell(workspace, image, reference, companions);
            ToolchainImage.Traits traits = shell.traits();
            OfficialImages official = OfficialImages.of(path -> Files.exists(workspace.source().resolve(path), NOFOLLOW_LINKS));
            List<Language> languages = ToolchainNeed.languagesOf(plan.needs());
            // A cache may have code that was compiled for these images.
            StringBuilder cacheKind = new StringBuilder("image " + manifest);
            for (Language language : languages) {
                List<String> found = shell.versions(language);
                Optional<Companion> companion = language == languages.getFirst() || unmet(language, found).isEmpty()
                        ? Optional.empty() : companionFor(language, official);
                if (companion.isPresent() && (choice.official() || mayUseOfficial)) {
                    cacheKind.append(' ').append(add(companion.get(), companions).digest());
                    require(language, shell.versions(language), companion.get().image(), "");
                } else {
                    require(language, found, reference, companion.map(one ->
                            ", or add " + one.image() + " to it with 'lazuli toolchain official on'").orElse(""));
                }
            }
            for (Companion tool : choice.official() ? official.companionsBeside(languages.getFirst()) : List.<Companion>of()) {
                add(tool, companions);
            }
            shell.build(plan, workspace.cache(cacheKind.toString()));
            Packed built = NodeBuild.pack(workspace, plan);
            ListingPool.Account account = ListingPool.SHARED.open(workspace.tenant());
            try (account) {
                return new ToolchainImage(store, sender, reference, architecture, manifest)
                        .extendWith(built, traits, workspace.newDirectory("layer"));
            }
        } catch (InvalidPackageException | ImageException e) {
            throw new BuildFailure(e.getMessage());
        } finally {
            companions.values().forEach(UnpackedImage::close);
        }
    }

    private Optional<Companion> companionFor(Language language, OfficialImages official) {
        return official.companionFor(language, plan.wishes()).or(() -> official.companionFor(language, plan.needs()));
    }

    private ImageOptions add(Companion companion, Map<Companion, UnpackedImage> open) throws IOException, InterruptedException {
        ImageOptions pulled = fetch(companion.image(), "the build takes " + companion.name() + " from this official image");
        open.put(companion, workspace.host().containers().open(sender.project(), pulled));
        return pulled;
    }

    /** Whether the image can be pulled. If not, the log has the cause. */
    public boolean canPull(String reference) throws InterruptedException {
        try {
            pull(reference, "the build looks for another toolchain");
            return true;
        } catch (BuildFailure e) {
            workspace.say("lazuli: warning: " + e.getMessage());
            return false;
        }
    }

    /** @param origin tells in a failure why the build needs this image */
    private ImageOptions fetch(String reference, String origin) throws InterruptedException {
        ImageOptions pulled = pull(reference, origin);
        workspace.await(workspace.host().containers().fetch(sender.project(), pulled));
        return pulled;
    }

    private ImageOptions pull(String reference, String origin) throws InterruptedException {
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
            throw new BuildFailure(e.getMessage() + "; " + origin);
        }
    }

    private Optional<ToolchainNeed> unmet(Language language, List<String> found) {
        return plan.needs().stream().filter(need -> need.language() == language && found.stream().noneMatch(need::accepts))
                .findFirst();
    }

    /** @param advice ends the message of a failure */
    private void require(Language language, List<String> found, String reference, String advice) {
        unmet(language, found).ifPresent(need -> {
            throw new BuildFailure("the application needs " + need.describe() + ", but the image " + reference + " has "
                    + (found.isEmpty() ? "none" : String.join(", ", found)) + "; the cloud's owner can name another with "
                    + "'lazuli toolchain add " + plan.needs().getFirst().language().word() + " VERSION IMAGE'" + advice);
        });
        workspace.say("Using " + language.title() + " " + String.join(", ", found) + " of " + reference + ".");
        NodeBuild.warnOfPreferred(workspace, plan, language, found);
    }
}
