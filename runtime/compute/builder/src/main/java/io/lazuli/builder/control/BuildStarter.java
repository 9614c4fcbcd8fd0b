package io.lazuli.builder.control;

import io.lazuli.api.Caller;
import io.lazuli.api.Permission;
import io.lazuli.api.Resource;

/**
 * Whoever has started a build, as the stores of packages and images see them. So the result gets their receipts. The rights
 * never reach beyond the project, also for an owner of the cloud, because the source decides which layers are asked for.
 */
record BuildStarter(BuildRecord.Origin origin, boolean operatesProject) implements Caller {

    @Override
    public String principal() {
        return origin.principal();
    }

    @Override
    public boolean may(Permission needed, Resource resource, String project) {
        return mayAnywhere(needed) && project.equals(origin.project())
                && (operatesProject || resource.equals(Resource.deployment(origin.deployment())));
    }

    @Override
    public boolean mayAnywhere(Permission needed) {
        return Permission.OPERATE.includes(needed);
    }
}
