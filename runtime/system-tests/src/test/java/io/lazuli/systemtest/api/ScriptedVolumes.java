package io.lazuli.systemtest.api;

import io.lazuli.api.ApiException;
import io.lazuli.api.StreamedDownload;
import io.lazuli.api.volume.VolumeApi;
import io.lazuli.volume.routes.VolumeRoutes;
import io.lazuli.volume.routes.VolumeService;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/** One volume with one snapshot. The download of {@code damaged} fails at its start, that of {@code broken} later. */
final class ScriptedVolumes {

    private static final VolumeApi.Snapshot SNAPSHOT = new VolumeApi.Snapshot(7, 400, 30_000, "manual", 2, 5, 3, "r1", "a note");
    private static final VolumeApi.Summary VOLUME = new VolumeApi.Summary("shop", "web", 0, "data", "0a1b", "default", "data",
            "in-use", "node-1", null, 5, 1024, 90, SNAPSHOT, 12, null, null, null, false, null, null, null);
    private static final VolumeApi.Volumes ALL = new VolumeApi.Volumes(List.of(VOLUME));
    private static final VolumeApi.Detail DETAIL =
            new VolumeApi.Detail(VOLUME, List.of(SNAPSHOT), new VolumeApi.Order("r2", true, 500));
    private static final VolumeApi.Listing LISTING = new VolumeApi.Listing("pages", "directory", List.of(
            new VolumeApi.Entry("a", "file", 0644, 5, 300, null), new VolumeApi.Entry("b", "link", 0777, 0, 300, "a")), "b");

    private ScriptedVolumes() {}

    static VolumeRoutes routes(Script script) {
        Map<String, Object> replies = new HashMap<>(Map.of("list", ALL, "failOver", ALL, "delete", VOLUME, "browse", LISTING,
                "download", (Script.Reply) given -> download(((VolumeApi.Fetch) given[0]).path())));
        List.of("show", "order", "cancel", "deleteSnapshot", "preparePut", "put").forEach(method -> replies.put(method, DETAIL));
        return new VolumeRoutes(script.fake(VolumeService.class, replies));
    }

    private static StreamedDownload download(String path) {
        if (path.equals("broken")) {
            return new StreamedDownload(path, "application/x-tar", OptionalLong.empty(), out -> {
                out.write(new byte[1 << 20]);
                out.write(0);
                throw new ApiException(409, "SnapshotDamaged", "the snapshot is damaged");
            });
        }
        return new StreamedDownload(path, "application/octet-stream", OptionalLong.of(5), out -> {
            out.write("hello".getBytes(StandardCharsets.UTF_8));
            if (path.equals("damaged")) {
                throw new ApiException(409, "SnapshotDamaged", "the snapshot is damaged");
            }
        });
    }
}
