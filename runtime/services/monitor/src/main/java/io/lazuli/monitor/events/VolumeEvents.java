package io.lazuli.monitor.events;

import io.lazuli.api.ApiJson;
import io.lazuli.api.monitor.TroubleApi;
import io.lazuli.api.monitor.TroubleApi.Trouble;
import io.lazuli.monitor.events.Picture.Failure;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The troubles of volumes in the picture. Pure. */
final class VolumeEvents {

    private VolumeEvents() {}

    /**
     * A trouble keeps its first words, because ages and sizes change. Only the deployments of the picture have a known project,
     * so the volumes of others have no events.
     */
    static Map<String, Failure> picture(Map<String, Failure> before, List<Trouble> seen, Set<String> deployments) {
        Map<String, Failure> all = new HashMap<>();
        seen.stream().filter(trouble -> deployments.contains(trouble.deployment())).forEach(trouble -> {
            String key = trouble.kind() + "|" + trouble.name() + "|" + Integer.toHexString(trouble.consequence().hashCode());
            all.put(key, before.getOrDefault(key, new Failure(trouble.deployment(), Survey.cut(trouble.problem()))));
        });
        return all;
    }

    /** The note on a stranded snapshot ends by its age, which is no news. */
    static boolean tellsEnd(String key) {
        return key.startsWith(ApiJson.word(TroubleApi.Kind.VOLUME));
    }
}
