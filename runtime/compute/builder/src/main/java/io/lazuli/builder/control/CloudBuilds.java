package io.lazuli.builder.control;

import io.lazuli.api.ApiException;
import io.lazuli.api.Call;
import io.lazuli.api.Resource;
import io.lazuli.api.View;
import io.lazuli.api.build.BuildApi;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.service.ClusterMembers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Answers the requests about builds from the catalog.
 *
 * @param members tell whether the cloud is about to reach the level
 */
record CloudBuilds(BuildCatalog catalog, BuildLookup lookup, BuildOrders orders, SourceIntake intake, BuildLogStore logs,
        BuildRunners runners, FormatLevel level, ClusterMembers members, Supplier<Set<String>> sharing, Clock clock)
        implements BuildRoutes.Handlers {

    private static final int MAX_LISTED = 500;
    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

    @Override
    public BuildApi.Builds listAll(View view) {
        return listOf(catalog.all(build -> BuildLookup.isVisible(build, view)).stream()
                .sorted(BuildQueue.OLDEST_FIRST.reversed()).limit(MAX_LISTED).toList());
    }

    @Override
    public BuildApi.Builds list(String deployment, Call call) {
        return listOf(catalog.of(lookup.projectOf(deployment, call), deployment));
    }

    private BuildApi.Builds listOf(List<BuildRecord> builds) {
        List<BuildRecord> unfinished = catalog.unfinished();
        Set<String> projects = builds.stream().anyMatch(build -> build.state() == BuildState.QUEUED) ? sharing.get() : Set.of();
        Function<BuildRecord, String> obstacles = queued -> BuildQueue.obstacle(queued, unfinished, () -> projects);
        return new BuildApi.Builds(builds.stream().map(build -> reply(build, obstacles, null, null)).toList(),
                level.hasReached(FormatLevel.BUILDS) || members.allUnderstand(FormatLevel.BUILDS));
    }

    @Override
    public BuildApi.Build start(BuildApi.Start request, Call call) {
        if (!level.hasReached(FormatLevel.BUILDS)) {
            throw members.allUnderstand(FormatLevel.BUILDS)
                    ? ApiException.busy("the cloud has not reached format level " + FormatLevel.BUILDS + " yet")
                    : ApiException.nodesTooOld("builds", FormatLevel.BUILDS);
        }
        BuildRecord build = orders.start(request.name(), request.body(), call);
        runners.wake();
        List<String> secrets = catalog.spec(build).stream().flatMap(spec -> Stream.concat(
                spec.secrets().values().stream().map(BuildSpec.Secret::name), Stream.of(spec.registrySecret())))
                .filter(name -> !name.isEmpty()).distinct().toList();
        audit(call, build, (build.origin().commit().isEmpty() ? "" : " of commit " + build.origin().commit())
                + (secrets.isEmpty() ? "" : " with the secrets " + String.join(", ", secrets)));
        return reply(build, this::obstacle, null, null);
    }

    /** The source runs with the secrets and rights of the starter, so nobody else may send it. */
    @Override
    public BuildApi.Build putSource(BuildApi.PutSource request, Path file, Call call) throws IOException {
        BuildRecord build = lookup.get(request.name(), request.number(), call);
        audit(call, build, ", " + Files.size(file) + " bytes");
        if (!call.caller().principal().equals(build.origin().principal())) {
            throw new ApiException(403, "Forbidden", "only whoever has started " + build + " can send its source");
        }
        intake.accept(build, file);
        return reply(lookup.current(build), this::obstacle, null, null);
    }

    /** A node stores the last lines before the end. So the state is read first, and the log then lacks nothing. */
    @Override
    public BuildApi.Build read(BuildApi.Read request, Call call) throws InterruptedException {
        long endNanos = clock.nanos() + TimeUnit.MILLISECONDS.toNanos(Math.min(request.waitMillis(), call.timeoutMillis() / 2));
        BuildRecord first = lookup.get(request.name(), request.number(), call);
        BuildRecord build = first;
        BuildApi.Log log = logs.read(build, request.offset());
        while (log.text().isEmpty() && build.equals(first) && !build.state().isEnd() && clock.nanos() - endNanos < 0) {
            Thread.sleep(POLL_INTERVAL);
            build = lookup.current(first);
            log = logs.read(build, request.offset());
        }
        return reply(build, this::obstacle, log, build.state() != BuildState.SUCCEEDED ? null
                : catalog.product(build).map(CloudBuilds::result).orElse(null));
    }

    @Override
    public BuildApi.Build stop(BuildApi.OfBuild request, Call call) {
        BuildRecord build = lookup.get(request.name(), request.number(), call);
        audit(call, build, "");
        catalog.stop(build, call.caller().principal() + " has stopped it");
        runners.wake();
        return reply(lookup.current(build), this::obstacle, null, null);
    }

    private String obstacle(BuildRecord queued) {
        return BuildQueue.obstacle(queued, catalog.unfinished(), sharing);
    }

    private static void audit(Call call, BuildRecord build, String detail) {
        call.actsOn(Resource.deployment(build.deployment()), build.project());
        call.note("build " + build.number() + detail);
    }

    private static BuildApi.Build reply(
            BuildRecord build, Function<BuildRecord, String> obstacles, BuildApi.Log log, BuildApi.Result result) {
        BuildRecord.Origin origin = build.origin();
        boolean started = !build.node().isEmpty();
        return new BuildApi.Build(build.deployment(), build.project(), build.number(), build.state().word(),
                build.state() == BuildState.QUEUED ? obstacles.apply(build) : build.reason(),
                build.recipe(), origin.commit(), origin.principal(), started ? build.node() : null, origin.createdAtMillis(),
                started ? build.startedAtMillis() : null, build.state().isEnd() ? build.endedAtMillis() : null, log, result);
    }

    private static BuildApi.Result result(BuildProduct product) {
        Map<String, BuildApi.Image> images = new TreeMap<>();
        product.images().forEach((name, image) ->
                images.put(name, new BuildApi.Image(image.digest(), image.manifests(), image.volumes(), image.exposedPorts())));
        return new BuildApi.Result(product.packageDigest(), product.notes(), images);
    }
}
