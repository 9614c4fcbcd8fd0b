package io.lazuli.cli.deployment;

import io.lazuli.api.Name;
import io.lazuli.api.fabric.BuildConfig;
import io.lazuli.api.fabric.BuildConfigChange;
import io.lazuli.cli.deployment.ImageApplication.DefaultName;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Console;
import io.lazuli.packing.BuildNeed;
import io.lazuli.packing.PackingException;
import io.lazuli.packing.ProcfileRules;
import io.lazuli.packing.RoleFinder;
import io.lazuli.packing.SourceFolder;
import io.lazuli.packing.recipe.Recipes;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Chooses the {@link DeploySource} that a command names, and refuses options that do not fit it. It keeps its files open. */
final class SourceFinder implements AutoCloseable {

    private final SourceRequest request;
    private final String label;
    private final Console console;
    private final BuildFlags flags;
    private final BuildSupport cloud;
    private final List<Closeable> opened = new ArrayList<>();
    private BuildConfigChange change;

    /** @param mayBeOffline as for {@link BuildSupport} */
    SourceFinder(SourceRequest request, boolean mayBeOffline) {
        this.request = request;
        this.label = request.label();
        this.console = request.console();
        this.flags = request.buildFlags();
        this.cloud = new BuildSupport(request.command(), mayBeOffline);
    }

    /** Changes nothing in the cloud. */
    DeploySource find() {
        flags.check();
        return LocalPackage.packing(label, () -> {
            Optional<ImageApplication> images = ImageApplication.find(request);
            if (images.isPresent()) {
                return ofImages(images.get());
            }
            Optional<SourceFolder> folder = LocalPackage.isOwnPath(label)
                    ? SourceFolder.open(Path.of(label), LocalPackage.scratch(), request.environment()) : Optional.empty();
            if (folder.isPresent()) {
                return ofFolder(closeLater(folder.get()));
            }
            SourceMistakes.refuseSingleFile(label);
            refuseImageFlags();
            if (!Files.exists(Path.of(label)) && !SampleFiles.hasSetup(label) && SampleFiles.find(label).isEmpty()) {
                throw SourceMistakes.missing(label);
            }
            refuseFolderFlags(flags.asksForBuild(), "a build");
            return asItIs(ProcfileRules.PLAIN);
        });
    }

    /** What the deployment is to remember of the source that was found. */
    BuildConfigChange change() {
        return change;
    }

    private DeploySource ofImages(ImageApplication application) throws IOException, PackingException {
        ImageDeployment images = closeLater(new ImageDeployment(application, request));
        DeploySource source = images;
        if (application instanceof ComposeApplication compose) {
            source = compose.builds().isEmpty() ? images : new ImageBuild(PlannedBuild.ofCompose(request, compose), images);
            refuseFolderFlags(flags.command(BuildConfig.NONE).isPresent(), "--build-command");
            refuseFolderFlags(flags.namesDockerfile(), "--dockerfile");
        } else {
            if (application instanceof ImageFolder folder && !flags.declinesBuild()) {
                folder.refuseBuildCommand();
            }
            refuseFolderFlags(flags.asksForBuild(), "a build");
        }
        acceptBuildFlags(source instanceof DeploySource.Buildable, false);
        return source;
    }

    private DeploySource ofFolder(SourceFolder folder) throws IOException, PackingException {
        Optional<DefaultName> target = request.name() == null ? defaultName(folder) : request.givenName();
        BuildConfig remembered = target.map(known -> remembered(folder, known.name())).orElse(BuildConfig.NONE);
        refuseImageFlagsWithoutDockerfile(folder, remembered);
        BuildNeed need = flags.declinesBuild() ? BuildNeed.NONE
                : flags.asksForBuild() || remembered.build() ? BuildNeed.REQUIRED : Recipes.needOf(folder);
        if (need == BuildNeed.REQUIRED && (remembered.build() || cloud.isSupported())) {
            DeploySource source = built(folder, target.orElseGet(() -> LocalPackage.defaultName(Path.of(label))), remembered);
            acceptBuildFlags(true, true);
            return source;
        }
        // A hint is not worth the failure of a deploy.
        boolean couldBeBuilt = need == BuildNeed.OPTIONAL && !cloud.hasFoundDeployment()
                && new BuildSupport(request.command(), true).isSupported();
        folder.close();
        refuseImageFlags();
        DeploySource source = asItIs(flags.rules(remembered));
        if (couldBeBuilt) {
            console.note("It is deployed as it is. With --build the cloud would build it from its source.");
        }
        return source;
    }

    /** Empty if the folder's name gives none. A jar in it may still have one. */
    private Optional<DefaultName> defaultName(SourceFolder folder) throws IOException, PackingException {
        try {
            return Optional.of(folder.declaredName().filter(name -> name.matches(Name.DEPLOYMENT.pattern()))
                    .map(name -> new DefaultName(name, false)).orElseGet(() -> LocalPackage.defaultName(Path.of(label))));
        } catch (CliException noName) {
            return Optional.empty();
        }
    }

    /** A fault of the folder is named before the lack of a cloud. */
    private BuildConfig remembered(SourceFolder folder, String deployment) {
        try {
            return cloud.remembered(deployment);
        } catch (CliException unreachable) {
            refuseImageFlagsWithoutDockerfile(folder, BuildConfig.NONE);
            if (flags.declinesBuild()
                    || (!flags.asksForBuild()
                            && LocalPackage.packing(label, () -> Recipes.needOf(folder)) != BuildNeed.REQUIRED)) {
                LocalPackage.open(label, ProcfileRules.PLAIN, console).close();
            }
            throw unreachable;
        }
    }

    private DeploySource built(SourceFolder folder, DefaultName target, BuildConfig remembered)
            throws IOException, PackingException {
        if (!flags.asksForBuild() && !remembered.build()) {
            console.note("The folder lacks its libraries or a build, so the cloud builds it. Later deploys do that too, unless"
                    + " you give --no-build.");
            RoleFinder.composeAdvice(folder.outline()).ifPresent(advice -> console.note("lazuli: warning: " + advice));
        }
        if (flags.declinesHeroku()) {
            console.note("lazuli: warning: a folder that is built has Heroku's rules in spite of --no-heroku");
        }
        PlannedBuild plan = PlannedBuild.ofFolder(request, target, folder, flags.command(remembered),
                flags.dockerfile(remembered));
        if (plan.dockerfiles().isEmpty()) {
            refuseImageFlags();
            return new FolderBuild(plan, folder);
        }
        return new ImageBuild(plan, closeLater(new ImageDeployment(new DockerfileApplication(target, folder, request), request)));
    }

    private DeploySource asItIs(ProcfileRules rules) {
        acceptBuildFlags(false, false);
        return new LocalSource(request, closeLater(LocalPackage.open(label, rules, console, !cloud.hasFoundDeployment())));
    }

    private void refuseImageFlagsWithoutDockerfile(SourceFolder folder, BuildConfig remembered) {
        if (flags.dockerfile(remembered).isEmpty()
                && !LocalPackage.packing(label, () -> folder.outline().isFile(SourceFolder.DOCKERFILE))) {
            refuseImageFlags();
        }
    }

    private void refuseImageFlags() {
        request.imageFlags().refuseThoseOfImage(request.given(), "one image, and '" + label + "' "
                + (LocalPackage.isOwnPath(label) ? "is no archive of one, and no Dockerfile of it is built"
                        : "is no file; write --image REFERENCE [-- COMMAND] for one of a registry"));
    }

    /** Refuses {@code --heroku}, and the other option if it is given. */
    private void refuseFolderFlags(boolean hasOther, String other) {
        if (flags.asksForHeroku() || hasOther) {
            throw new CliException((flags.asksForHeroku() ? "--heroku" : other)
                    + " is only for a folder that names no images, or an archive of one, and '" + label + "' is neither");
        }
    }

    /** The last check of every source. It decides the {@link #change}. */
    private void acceptBuildFlags(boolean builds, boolean buildsFolder) {
        if (flags.noCache() && !builds && !flags.asksForBuild()) {
            throw new CliException("--no-cache is only for a build; add --build");
        }
        if (builds || flags.needsSupport()) {
            cloud.require();
        }
        if (flags.namesDockerfile()) {
            cloud.requireNamedDockerfiles();
        }
        BuildConfigChange wanted = flags.change(buildsFolder);
        change = wanted.equals(BuildConfigChange.NONE) || cloud.isSupported() ? wanted : BuildConfigChange.NONE;
    }

    private <C extends Closeable> C closeLater(C resource) {
        opened.addFirst(resource);
        return resource;
    }

    @Override
    public void close() {
        try {
            for (Closeable resource : opened) {
                resource.close();
            }
        } catch (IOException e) {
            throw new CliException("cannot close " + label + ": " + e.getMessage());
        }
    }
}
