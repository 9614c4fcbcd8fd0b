package io.lazuli.host;

import io.lazuli.spec.instance.StorageAccess;
import io.lazuli.spec.instance.Tenancy;
import io.lazuli.spec.role.DatabaseAccess;
import io.lazuli.spec.role.DatabaseRef;
import io.lazuli.spec.role.SecretRef;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Provides a project's storage keys, secrets, database logins and identities to its code. No method blocks. */
public interface ProjectResources {

    /** For an agent without a cloud around it. */
    ProjectResources NONE = new ProjectResources() {
        @Override
        public CompletionStage<StorageAccess> storage(Tenancy tenancy) {
            return CompletableFuture.failedStage(new StartFailure(StartFailure.Kind.LASTING, "this node knows no accounts"));
        }

        @Override
        public CompletionStage<Optional<String>> secret(String project, SecretRef secret) {
            return CompletableFuture.completedStage(Optional.empty());
        }
    };

    /** The access to the account that the tenancy names. It fails with a lasting {@link StartFailure} if there is none. */
    CompletionStage<StorageAccess> storage(Tenancy tenancy);

    /** It is empty if there is no such secret or version. */
    CompletionStage<Optional<String>> secret(String project, SecretRef secret);

    /** It is called only for roles that need an identity. */
    default Identities identities() {
        throw new StartFailure(StartFailure.Kind.LASTING, "this node knows no identities");
    }

    /** Returns the login with its current password, or empty if the project has no such database or login. */
    default CompletionStage<Optional<DatabaseAccess>> database(String project, DatabaseRef named) {
        return CompletableFuture.completedStage(Optional.empty());
    }
}
