package io.lazuli.fabric.api;

/** Why the fabric refused a request. */
public enum FabricErrorCode {
    INVALID_NAME,
    INVALID_PACKAGE,
    PACKAGE_TOO_LARGE,
    INVALID_COUNT,
    DEPLOYMENT_ALREADY_EXISTS,
    DEPLOYMENT_NOT_FOUND,
    ROLE_NOT_FOUND,
    INSTANCE_NOT_FOUND,
    TOO_MANY_DEPLOYMENTS,
    /** The instance's node does not run it yet or any more, so there is nothing to read. */
    INSTANCE_NOT_RUNNING,
    /** Controller, journal, package store or node did not answer in time; whether something changed is not known. */
    UNAVAILABLE,
    ACCOUNT_NOT_FOUND,
    ACCOUNT_ALREADY_EXISTS,
    /** Its data are still being deleted; the name becomes free when they are gone. */
    ACCOUNT_BEING_DELETED,
    /** It is in the nodes' configuration and can be changed only there. */
    ACCOUNT_CONFIGURED,
    TOO_MANY_ACCOUNTS,
    /** Another role has the host name and path prefix. */
    ROUTE_TAKEN,
    /** No other node could run the instances of the one that is to be drained. */
    NODE_NEEDED,
    /** The deployment is in no state for this change: another update runs, or a version is staged or not Ready. */
    UPDATE_CONFLICT,
    VERSION_NOT_FOUND,
    RUN_NOT_FOUND,
    /** The role is of a kind that cannot be run, or other runs are in the way. */
    RUN_REFUSED,
    PROJECT_NOT_FOUND,
    PROJECT_ALREADY_EXISTS,
    PROJECT_NOT_EMPTY,
    TOO_MANY_PROJECTS,
    /** The name belongs to another project than the request's. */
    OTHER_PROJECT,
    QUOTA_EXCEEDED,
    /** Code that must run in a sandbox cannot. */
    SANDBOX_IMPOSSIBLE,
    /** The caller lacks a grant that the router could not know to be needed. */
    FORBIDDEN,
    MOVE_REFUSED,
    /** A role has a key that needs a project with its own network. */
    NETWORK_REQUIRED,
    /** A public port is outside the cloud's range, or belongs to the nodes or to another deployment. */
    PORT_REFUSED,
    SECRET_NOT_FOUND,
    DATABASE_NOT_FOUND,
    DATABASE_NOT_CREATED,
    /** A network or its rules cannot be changed so. */
    NETWORK_REFUSED,
    /** Other code has been chosen since the build began. */
    BUILD_OUTDATED,
    /** A route has a wildcard that is not granted to the project. */
    WILDCARD_NOT_GRANTED,
    JOB_NOT_FOUND,
    /** A job cannot be added or removed, or a package does not fit an added job. */
    JOB_REFUSED
}
