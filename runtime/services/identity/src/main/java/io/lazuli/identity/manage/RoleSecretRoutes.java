package io.lazuli.identity.manage;

import io.lazuli.api.Empty;
import io.lazuli.api.Routes;
import io.lazuli.api.identity.IssuerApi;
import io.lazuli.identity.token.Workloads;

/** The routes that roll the secret by which the roles of a deployment pass each other's sign-in. */
public record RoleSecretRoutes(Management management, Workloads workloads) {

    public void addTo(Routes routes) {
        management.serve(routes, IssuerApi.ROLL_ROLE_SECRET, (request, call) -> {
            workloads.rollSecret(request.name());
            return Empty.INSTANCE;
        });
        management.serve(routes, IssuerApi.END_FORMER_ROLE_SECRETS, (request, call) -> {
            workloads.endFormerSecrets(request.name());
            return Empty.INSTANCE;
        });
    }
}
