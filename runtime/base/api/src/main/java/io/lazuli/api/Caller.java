package io.lazuli.api;

import java.util.Optional;

/** Who has sent a request, with the grants that applied when it came. Immutable. */
public interface Caller {

    /** The owner of the cloud: whoever has {@code lazuli.admin.token}, or needs none. */
    Caller ADMIN = new Caller() {
        @Override
        public String principal() {
            return "admin";
        }

        @Override
        public boolean may(Permission needed, Resource resource, String project) {
            return true;
        }

        @Override
        public boolean mayAnywhere(Permission needed) {
            return true;
        }
    };

    /** Such as {@code admin} or {@code token/ci}. */
    String principal();

    /**
     * Whether a grant on the resource, on its project or on the cloud includes the permission.
     *
     * @param project owns the resource; empty for the cloud, and for a name that nobody owns
     */
    boolean may(Permission needed, Resource resource, String project);

    /** Whether any grant includes the permission, whatever its scope. */
    boolean mayAnywhere(Permission needed);

    /** With whom it shares a node's limits, such as {@code project/shop}. It is empty for an owner of the cloud. */
    default Optional<String> tenant() {
        return Optional.empty();
    }

    /** Who has signed in at the issuer, and when the token or cookie was issued. */
    record SignIn(String principalId, long issuedAtMillis) {}

    /** It is empty for the holder of a management token. */
    default Optional<SignIn> signIn() {
        return Optional.empty();
    }

    /** Whether it has signed in at the console or the command line, and no application acts for it with narrower rights. */
    default boolean isInPerson() {
        return false;
    }

    /** As an operator of the account, or by a data role. The project owns the account. */
    default boolean mayWriteBlobs(String account, String container, String project) {
        return may(Permission.OPERATE, Resource.account(account), project);
    }

    default boolean mayInCloud(Permission needed) {
        return may(needed, Resource.CLOUD, "");
    }

    default boolean mayInProject(Permission needed, String project) {
        return may(needed, Resource.project(project), project);
    }
}
