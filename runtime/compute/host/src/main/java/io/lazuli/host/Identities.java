package io.lazuli.host;

import io.lazuli.role.CloudService;
import io.lazuli.security.identity.ManagedIdentities;
import io.lazuli.spec.instance.InstanceSpec;
import io.lazuli.spec.instance.StorageAccess;
import io.lazuli.spec.instance.Tenancy;
import java.util.Map;
import java.util.concurrent.CompletionStage;

/** What the roles of a node get from the cloud's issuer. Methods return at once. */
public interface Identities {

    /** The account of a role with an identity, without a key. It throws a {@link StartFailure} if storage has no HTTPS. */
    StorageAccess keyless(Tenancy tenancy);

    /** All that such a role is told of. */
    Map<CloudService, String> endpoints(Tenancy tenancy);

    String issuer();

    /** As {@link ManagedIdentities#token}, for the instance's deployment. */
    CompletionStage<ManagedIdentities.Token> token(InstanceSpec instance, String resource);

    CompletionStage<String> roleSecret(InstanceSpec instance);
}
