package io.lazuli.admin.tokens;

import io.lazuli.api.Caller;
import io.lazuli.api.Permission;
import io.lazuli.api.Resource;

/**
 * Where a grant holds. A grant on a deployment or an account holds only while that is in the same project.
 *
 * @param resource the text form of a {@link Resource}
 * @param project is the resource or owns it; empty for the cloud
 */
public record Scope(String resource, String project) {

    public static final Scope CLOUD = of(Resource.CLOUD, "");

    public static Scope of(Resource resource, String project) {
        return new Scope(resource.toString(), project);
    }

    public static Scope ofProject(String name) {
        return of(Resource.project(name), name);
    }

    boolean contains(Scope other) {
        return equals(CLOUD) || equals(other) || project.equals(other.project) && equals(ofProject(project));
    }

    boolean allows(Caller caller, Permission needed) {
        return caller.may(needed, Resource.parse(resource), project);
    }
}
