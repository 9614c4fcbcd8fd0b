package io.lazuli.service.identity;

import io.lazuli.api.access.AccessApi;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;

/**
 * The grants of users, groups, clients and deployments. The caller checks roles, scopes and its own caller's rights. Any thread.
 * Stages fail with an {@link io.lazuli.api.ApiException}: 400 or 404 for a principal, 409 for a limit, 503 without a majority.
 */
public interface IdentityGrants {

    /** @param principal such as {@code user/alice}, in any letter case; empty for all */
    CompletionStage<List<AccessApi.Grant>> list(String principal);

    /**
     * The roles {@code reader}, {@code operator} and {@code owner} replace each other on one scope. All others add up. When
     * the stage completes, the grant holds on every node.
     */
    CompletionStage<AccessApi.Grant> add(String principal, String role, String scope, String project, String grantedBy);

    /** Whether there is a user or a client that does not own the cloud. */
    CompletionStage<Boolean> hasOthersThanOwners();

    /** Completes with those that it has removed, which may be none. */
    CompletionStage<List<AccessApi.Grant>> remove(String principal, Predicate<AccessApi.Grant> which);
}
