package io.lazuli.spec.conf;

import io.lazuli.role.CloudService;
import java.util.Set;
import java.util.stream.Stream;

/** The environment variables of roles with an identity or a sign-in. Those without {@code LAZULI_} have Azure's names. */
public final class IdentityVariables {

    public static final String ENDPOINT = "IDENTITY_ENDPOINT";
    public static final String HEADER = "IDENTITY_HEADER";
    /** The same two for the servlet container, which needs a token for stored sessions when the account's keys are off. */
    public static final String SESSIONS_ENDPOINT = "LAZULI_SESSIONS_ENDPOINT";
    public static final String SESSIONS_HEADER = "LAZULI_SESSIONS_HEADER";
    /** The mode, for a program with a sign-in. */
    public static final String SIGN_IN = "LAZULI_SIGN_IN";
    /** A role with an identity does not inherit these from its node. They hold keys, or lead Azure's SDKs to other identities. */
    public static final Set<String> WITHHELD = Set.of(ProgramVariables.STORAGE, "AZURE_STORAGE_KEY", "IDENTITY_SERVER_THUMBPRINT",
            "AZURE_CLIENT_ID", "AZURE_CLIENT_SECRET", "AZURE_FEDERATED_TOKEN_FILE");

    private IdentityVariables() {}

    public static String of(CloudService service) {
        return switch (service) {
            case BLOB -> "AZURE_STORAGEBLOB_RESOURCEENDPOINT";
            case QUEUE -> "AZURE_STORAGEQUEUE_RESOURCEENDPOINT";
            case TABLE -> "AZURE_STORAGETABLE_RESOURCEENDPOINT";
            case ISSUER -> "LAZULI_ISSUER_URL";
            case MANAGEMENT -> "LAZULI_MANAGEMENT_URL";
        };
    }

    /** Whether the cloud sets it for a role with an identity. */
    static boolean isSet(String name) {
        return name.equals(ENDPOINT) || name.equals(HEADER)
                || Stream.of(CloudService.values()).map(IdentityVariables::of).anyMatch(name::equals);
    }
}
