package io.lazuli.systemtest.api;

import io.lazuli.api.Call;
import io.lazuli.api.View;
import io.lazuli.api.build.BuildApi;
import io.lazuli.builder.control.BuildRoutes;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Builds with fixed answers. */
final class ScriptedBuilds implements BuildRoutes.Handlers {

    static BuildRoutes routes() {
        return new BuildRoutes(new ScriptedBuilds());
    }

    @Override
    public BuildApi.Builds listAll(View view) {
        return new BuildApi.Builds(List.of(), true);
    }

    @Override
    public BuildApi.Builds list(String deployment, Call call) {
        return new BuildApi.Builds(List.of(unstarted(deployment, "Queued", "", null)), true);
    }

    @Override
    public BuildApi.Build start(BuildApi.Start request, Call call) {
        return unstarted(request.name(), "Uploading", request.body().commit(), null);
    }

    @Override
    public BuildApi.Build putSource(BuildApi.PutSource request, Path file, Call call) {
        return unstarted(request.name(), "Queued", "", null);
    }

    @Override
    public BuildApi.Build read(BuildApi.Read request, Call call) {
        BuildApi.Image image = new BuildApi.Image("sha256:ab", Map.of("amd64", "sha256:ab"), List.of("/data"), List.of(80));
        return new BuildApi.Build(request.name(), "default", request.number(), "Succeeded", "", "Dockerfile", "", "admin",
                "node-1", 1_000, 2_000L, 3_000L, new BuildApi.Log("done\n", request.offset() + 5, false, false),
                new BuildApi.Result("", List.of(), Map.of("web", image)));
    }

    @Override
    public BuildApi.Build stop(BuildApi.OfBuild request, Call call) {
        return unstarted(request.name(), "Stopped", "", 2_000L);
    }

    private static BuildApi.Build unstarted(String name, String state, String commit, Long endedAtMillis) {
        return new BuildApi.Build(
                name, "default", 1, state, "", "", commit, "admin", null, 1_000, null, endedAtMillis, null, null);
    }
}
