package io.lazuli.service.projects;

import io.lazuli.api.Resource;
import java.util.Map;
import java.util.Optional;

/** The project of each deployment, account and database at one moment. */
public record Ownership(Map<Resource, String> projects) {

    public Ownership {
        projects = Map.copyOf(projects);
    }

    /** As {@link Projects#of}. */
    public Optional<String> of(Resource resource) {
        return Optional.ofNullable(resource.kind() == Resource.Kind.PROJECT ? resource.name() : projects.get(resource));
    }

    /** Whether the default project owns a deployment. */
    public boolean hasDefaultDeployment() {
        return projects.entrySet().stream().anyMatch(owned -> owned.getKey().kind() == Resource.Kind.DEPLOYMENT
                && owned.getValue().equals(Resource.DEFAULT_PROJECT));
    }
}
