package io.lazuli.builder.control;

import io.lazuli.builder.toolchain.ToolchainCatalog;
import io.lazuli.builder.toolchain.ToolchainList;
import io.lazuli.builder.work.BuildExecutor;
import io.lazuli.builder.work.BuildFailure;
import io.lazuli.builder.work.BuildJob;
import io.lazuli.builder.work.BuildOutcome;
import io.lazuli.builder.work.MirrorAccess;
import io.lazuli.fabric.project.ProjectEntry;
import io.lazuli.fabric.project.StoredProjects;
import io.lazuli.kernel.Blocking;
import io.lazuli.service.keys.SecretValues;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fetches what a build needs, and hands it to the executor.
 *
 * @param scratch a directory that the node's start empties
 */
record BuildWork(BuildCatalog catalog, BuildSources sources, StoredProjects projects, SecretValues secrets,
        ToolchainCatalog toolchains, BuildExecutor executor, BuildProducer producer, Path scratch)
        implements BuildExecution.Work {

    private static final Logger LOG = LoggerFactory.getLogger(BuildWork.class);

    @Override
    public BuildOutcome<BuildProduct> run(BuildRecord build, Consumer<String> lines, CompletionStage<?> stop) throws IOException {
        Optional<BuildSpec> spec = BuildExecution.RETRIES.callUnchecked(() -> catalog.spec(build));
        if (spec.isEmpty()) {
            return new BuildOutcome.Stopped<>();
        }
        BuildJob job = BuildExecution.RETRIES.callUnchecked(() -> jobOf(build, spec.get()));
        ToolchainList images = BuildExecution.RETRIES.callUnchecked(() -> Blocking.await(toolchains.toolchains()));
        Path source = Files.createTempFile(Files.createDirectories(scratch), "source", ".zip");
        try {
            fetch(build, source);
            return executor.run(job, source, lines, stop, workspace -> producer.produce(workspace, build, spec.get(), images));
        } finally {
            Files.deleteIfExists(source);
        }
    }

    /** A build runs only once, so its stored source is of no more use. */
    private void fetch(BuildRecord build, Path source) throws IOException {
        BuildExecution.RETRIES.callUnchecked(() -> {
            sources.read(build.id(), source);
            return null;
        });
        try {
            sources.delete(build.id());
        } catch (RuntimeException e) {
            LOG.info("the source of {} stays until the next sweep: {}", build, e.toString());
        }
    }

    /** The project's sandbox and network are those of now, not of the build's start. */
    private BuildJob jobOf(BuildRecord build, BuildSpec spec) {
        ProjectEntry project = Blocking.await(projects.read()).getOpen(build.project());
        Map<String, String> values = new HashMap<>();
        spec.secrets().forEach((key, secret) -> values.put(key,
                Blocking.await(secrets.value(build.project(), secret.name(), secret.version())).orElseThrow(() ->
                        new BuildFailure("the secret '" + secret.name() + "' has no version " + secret.version()
                                + " any more; deploy again"))));
        return new BuildJob(project.tenancy(), project.createdAtMillis(), build.deployment(), build.origin().baseline().tenure(),
                build.number(), spec.settings(), values, MirrorAccess.of(Blocking.await(toolchains.mirrors())), spec.noCache(),
                build.origin().commit());
    }
}
