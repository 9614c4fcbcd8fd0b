package io.lazuli.role;

/** The services whose addresses {@link RoleContext#endpoint} tells. */
public enum CloudService {
    /** The blobs of the deployment's storage account. */
    BLOB,
    /** Its queues. */
    QUEUE,
    /** Its tables. */
    TABLE,
    /** The issuer of tokens, where the discovery of OpenID Connect starts. For roles with an identity or a sign-in. */
    ISSUER,
    /** The root of the management API, without {@code /api/v1}. For roles with an identity. */
    MANAGEMENT
}
