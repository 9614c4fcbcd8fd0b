package io.lazuli.builder.control;

import io.lazuli.api.ApiJson;
import io.lazuli.api.build.BuildApi;
import io.lazuli.builder.docker.DockerBuild;
import io.lazuli.builder.toolchain.ToolchainBuild;
import io.lazuli.builder.toolchain.ToolchainChoice;
import io.lazuli.builder.toolchain.ToolchainList;
import io.lazuli.builder.work.BuildFailure;
import io.lazuli.builder.work.NodeBuild;
import io.lazuli.builder.work.Workspace;
import io.lazuli.fabric.api.FabricAsking;
import io.lazuli.fabric.project.StoredProjects;
import io.lazuli.host.image.ImageSource;
import io.lazuli.host.packages.RolePackage;
import io.lazuli.image.pull.ImagePulls;
import io.lazuli.image.store.ImageStore;
import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.Failures;
import io.lazuli.packing.Packed;
import io.lazuli.packing.PackingException;
import io.lazuli.packing.input.ListingPool;
import io.lazuli.packing.recipe.BuildPlan;
import io.lazuli.spec.conf.InvalidPackageException;
import io.lazuli.spec.conf.RoleQuantities;
import io.lazuli.spec.packages.PackageSource;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;

/** Chooses how a workspace is built, and stores the result as if the starter had sent it. It blocks. */
record BuildProducer(PackageSource packages, StoredProjects projects, ImagePulls pulls, ImageStore store, ImageSource layers) {

    private static final int MAX_PRODUCT_BYTES = 512 << 10;

    BuildProduct produce(Workspace workspace, BuildRecord build, BuildSpec spec, ToolchainList toolchains)
            throws IOException, PackingException, InterruptedException {
        ImageStore.Sender sender =
                new ImageStore.Sender(new BuildStarter(build.origin(), spec.operatesProject()), build.project());
        BuildProduct product = spec.targets().isEmpty() ? buildPackage(workspace, spec, toolchains, sender)
                : buildImages(workspace, spec, sender);
        if (ApiJson.write(product).length > MAX_PRODUCT_BYTES) {
            throw new BuildFailure("the notes, ports and volumes of its result take more than " + MAX_PRODUCT_BYTES + " bytes");
        }
        return product;
    }

    private BuildProduct buildImages(Workspace workspace, BuildSpec spec, ImageStore.Sender sender)
            throws IOException, PackingException, InterruptedException {
        List<BuildApi.Dockerfile> targets = spec.targets().stream()
                .map(one -> new BuildApi.Dockerfile(one.name(), one.context(), one.file(), one.stage(), one.args())).toList();
        Map<String, BuildProduct.Image> images = new TreeMap<>();
        new DockerBuild(pulls, store, layers, sender, spec.registrySecret()).run(workspace, targets).forEach((name, made) ->
                images.put(name, new BuildProduct.Image(made.digest(), made.manifests(), made.volumes(), made.exposedPorts())));
        return new BuildProduct("", List.of(), images);
    }

    private BuildProduct buildPackage(Workspace workspace, BuildSpec spec, ToolchainList toolchains, ImageStore.Sender sender)
            throws IOException, PackingException, InterruptedException {
        BuildPlan plan = workspace.plan(spec.givenCommand());
        ToolchainBuild inImage = new ToolchainBuild(pulls, store, sender, workspace, plan);
        ToolchainChoice choice = spec.toolchain();
        // A version that is only preferred must not fail a build.
        if (choice == null || (choice.official() && !plan.preferred().isEmpty() && !inImage.canPull(choice.image()))) {
            choice = toolchains.choose(plan.needs()).map(ToolchainChoice::listed).orElse(ToolchainChoice.NODE);
        }
        Packed packed = choice.hasImage() ? inImage.run(choice, toolchains.official()) : NodeBuild.run(workspace, plan);
        try {
            String serviceConf = serviceConf(packed, workspace);
            // A large package takes longer than Blocking waits. The build's own time limit interrupts this.
            String digest = packages.store(packed.file(), workspace.tenant()).toCompletableFuture().get();
            BuildExecution.RETRIES.callUnchecked(() -> Blocking.await(projects.noteUpload(sender.caller().principal(), digest)));
            List<String> notes = Stream.concat(packed.sentences().stream(), RoleQuantities.of(serviceConf).warnings().stream())
                    .map(workspace::masked).toList();
            return new BuildProduct(digest, notes, Map.of());
        } catch (InvalidPackageException | ExecutionException e) {
            throw new BuildFailure(Failures.cause(e) instanceof InvalidPackageException invalid ? invalid.getMessage()
                    : "its package could not be stored: " + FabricAsking.rootMessage(e));
        }
    }

    private static String serviceConf(Packed packed, Workspace workspace) throws IOException, InvalidPackageException {
        ListingPool.Account account = ListingPool.SHARED.open(workspace.tenant());
        try (account) {
            return RolePackage.describe(packed.file()).serviceConf();
        }
    }
}
