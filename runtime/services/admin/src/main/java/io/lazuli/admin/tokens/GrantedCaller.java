package io.lazuli.admin.tokens;

import io.lazuli.api.Caller;
import io.lazuli.api.Permission;
import io.lazuli.api.Resource;
import io.lazuli.api.access.AccessApi;
import java.util.List;
import java.util.Optional;

/** A caller who may do only what it is granted. */
public sealed interface GrantedCaller extends Caller permits TokenCaller, SignedInCaller {

    /** Those of the roles runner, reader, operator and owner that apply to it. */
    List<Grant> grants();

    /** With whom it shares a node's places, unless it owns the cloud. */
    String share();

    /** @param by as in the result */
    AccessApi.Identity identity(String by);

    @Override
    default boolean may(Permission needed, Resource resource, String project) {
        Scope wanted = Scope.of(resource, project);
        return grants().stream().anyMatch(grant -> grant.role().allows(needed) && grant.scope().contains(wanted));
    }

    @Override
    default boolean mayAnywhere(Permission needed) {
        return grants().stream().anyMatch(grant -> grant.role().allows(needed));
    }

    /** Those in which it has grants, sorted. */
    default List<String> projects() {
        return grants().stream().map(grant -> grant.scope().project()).filter(name -> !name.isEmpty()).distinct().sorted()
                .toList();
    }

    /**
     * It is empty if there are grants in several projects, or on the cloud. Those of a runner count only if there are no others,
     * so that who may run the reports of another team keeps the own project.
     */
    default Optional<String> onlyProject() {
        boolean onlyRuns = !mayAnywhere(Permission.READ);
        List<String> projects = grants().stream().filter(grant -> onlyRuns || grant.role() != Role.RUNNER)
                .map(grant -> grant.scope().project()).distinct().toList();
        return projects.stream().findFirst().filter(name -> projects.size() == 1 && !name.isEmpty());
    }

    /** Its {@link #share}. It is empty for an owner of the cloud. */
    @Override
    default Optional<String> tenant() {
        return mayInCloud(Permission.OWN) ? Optional.empty() : Optional.of(share());
    }
}
