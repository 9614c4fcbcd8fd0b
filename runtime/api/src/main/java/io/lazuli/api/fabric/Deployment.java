package io.lazuli.api.fabric;

import io.lazuli.api.Omittable;
import io.lazuli.api.Resource;
import java.util.List;

/**
 * A package with a name and numbers of instances. Only a stopped one has {@code stopped} and {@code missingSettings}.
 *
 * @param project null for the default project
 */
public record Deployment(
        String name, String packageDigest, long createdAtMillis, boolean removing, List<Role> roles, @Omittable Boolean stopped,
        @Omittable List<String> missingSettings, @Omittable String project) implements Deployed {

    public String projectOrDefault() {
        return project == null ? Resource.DEFAULT_PROJECT : project;
    }

    /**
     * @param urls where clients reach it, its default address first; null if it serves no requests
     * @param runs {@code site}, {@code war} or {@code program}; null for a class of the role API
     * @param scaling null if it has no scale rule
     */
    public record Role(
            String name, String kind, int instances, int ready, @Omittable List<String> urls, @Omittable String runs,
            @Omittable ScalingApi.Scaling scaling) {

        public Role(String name, String kind, int instances, int ready, List<String> urls) {
            this(name, kind, instances, ready, urls, null, null);
        }
    }
}
