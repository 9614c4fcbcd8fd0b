package io.lazuli.spec.role;

/**
 * What a package can say of a role from the format level {@code IDENTITIES} on.
 *
 * @param managed whether its code gets the deployment's identity in place of a key
 */
public record IdentityOptions(boolean managed, SignInRule signIn) {

    /** Nodes of earlier versions can run such roles. */
    public static final IdentityOptions NONE = new IdentityOptions(false, SignInRule.OFF);
}
