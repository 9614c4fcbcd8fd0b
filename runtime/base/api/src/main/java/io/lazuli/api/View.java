package io.lazuli.api;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * What one caller may see in lists. Pure.
 *
 * @param project to which the lists are narrowed
 * @param owners the projects of deployments and accounts; what has none here is seen only with a grant on the cloud
 */
public record View(Caller caller, Optional<String> project, Map<Resource, String> owners) {

    public static final View ALL = new View(Caller.ADMIN, Optional.empty(), Map.of());

    /** Whether the caller sees what belongs to no project, such as nodes. A named project does not hide that. */
    public boolean seesCloud() {
        return caller.mayInCloud(Permission.READ);
    }

    /** Whether nothing is left out of lists. */
    public boolean seesAll() {
        return project.isEmpty() && seesCloud();
    }

    public boolean sees(Resource resource) {
        return may(Permission.READ, resource);
    }

    /** For a thing whose project is at hand; it is empty for none. */
    public boolean sees(Resource resource, String owner) {
        return may(Permission.READ, resource, owner);
    }

    public boolean may(Permission needed, Resource resource) {
        return may(needed, resource, ownerOf(resource));
    }

    private boolean may(Permission needed, Resource resource, String owner) {
        if (project.isPresent() && !project.get().equals(owner)) {
            return false;
        }
        return owner.isEmpty() ? caller.mayInCloud(needed) : caller.may(needed, resource, owner);
    }

    /** Empty for none. */
    public String ownerOf(Resource resource) {
        return resource.kind() == Resource.Kind.PROJECT ? resource.name() : owners.getOrDefault(resource, "");
    }

    /** Those of the items whose resources the caller sees. */
    public <T> List<T> seen(List<T> items, Function<T, Resource> resource) {
        return items.stream().filter(item -> sees(resource.apply(item))).toList();
    }
}
