package io.lazuli.admin.tokens;

import io.lazuli.api.Caller;
import io.lazuli.api.Permission;
import io.lazuli.api.Resource;
import java.util.List;
import java.util.Optional;

/** The holder of a named token, with all the grants that apply to it. */
public record TokenCaller(StoredToken token, List<Grant> grants) implements Caller {

    @Override
    public String principal() {
        return token.principal();
    }

    @Override
    public boolean may(Permission needed, Resource resource, String project) {
        Scope wanted = Scope.of(resource, project);
        return grants.stream().anyMatch(grant -> grant.role().allows(needed) && grant.scope().contains(wanted));
    }

    @Override
    public boolean mayAnywhere(Permission needed) {
        return grants.stream().anyMatch(grant -> grant.role().allows(needed));
    }

    /** Those in which it has grants, sorted. */
    public List<String> projects() {
        return grants.stream().map(grant -> grant.scope().project()).filter(name -> !name.isEmpty()).distinct().sorted().toList();
    }

    /** It is empty if there are grants in several projects, or on the cloud. */
    public Optional<String> onlyProject() {
        List<String> projects = projects();
        return projects.size() == 1 && !mayInCloud(Permission.READ) ? Optional.of(projects.getFirst()) : Optional.empty();
    }

    /** With whom it shares a node's places: the tokens of its project. It is empty for an owner of the cloud. */
    public Optional<String> tenant() {
        if (mayInCloud(Permission.OWN)) {
            return Optional.empty();
        }
        return Optional.of(token.home().equals(Scope.CLOUD) ? principal() : Resource.project(token.home().project()).toString());
    }
}
