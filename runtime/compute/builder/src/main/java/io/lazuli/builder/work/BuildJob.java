package io.lazuli.builder.work;

import io.lazuli.host.place.BuildCacheName;
import io.lazuli.spec.instance.Tenancy;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * One build as its node needs it. It has the values of secrets, so it never leaves that node.
 *
 * @param freshCache whether it starts without what earlier builds have cached
 * @param commit of the source; empty if it is not known
 */
public record BuildJob(
        Tenancy tenancy, long projectCreatedAtMillis, String deployment, long tenure, long number, Map<String, String> settings,
        Map<String, String> secrets, MirrorAccess mirrors, boolean freshCache, String commit) {

    public BuildJob {
        settings = Map.copyOf(settings);
        secrets = Map.copyOf(secrets);
    }

    public BuildJob(Tenancy tenancy, long projectCreatedAtMillis, String deployment, long tenure, long number,
            Map<String, String> settings, Map<String, String> secrets, MirrorAccess mirrors, boolean freshCache) {
        this(tenancy, projectCreatedAtMillis, deployment, tenure, number, settings, secrets, mirrors, freshCache, "");
    }

    String cacheName() {
        return BuildCacheName.of(deployment, tenure, tenancy.project(), projectCreatedAtMillis);
    }

    List<String> secretValues() {
        return Stream.concat(secrets.values().stream(), mirrors.secrets().stream()).toList();
    }

    @Override
    public String toString() {
        return "build " + number + " of " + deployment;
    }
}
