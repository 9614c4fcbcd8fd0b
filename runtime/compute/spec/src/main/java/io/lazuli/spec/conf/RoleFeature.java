package io.lazuli.spec.conf;

import io.lazuli.kernel.FormatLevel;

/**
 * Something in a role's description that nodes below a format level do not know.
 *
 * @param atDeploy what a refused deploy names
 * @param atUpload what a refused upload names; empty if the upload does not wait for the level
 */
public record RoleFeature(int level, String atDeploy, String atUpload) {

    public static final RoleFeature FIRST = unnamed(FormatLevel.FIRST);
    public static final RoleFeature UPDATES = unnamed(FormatLevel.UPDATES);
    public static final RoleFeature SECRETS =
            several(FormatLevel.TEAMS, "secrets and settings for a whole deployment").atUpload("");
    public static final RoleFeature BUILDS = several(FormatLevel.BUILDS, "Heroku's rules and the key build");
    public static final RoleFeature PASSWORD = one(FormatLevel.RECIPES, "a password before a site").atUpload("");
    static final RoleFeature WEB_ROLES = unnamed(FormatLevel.WEB_ROLES);
    static final RoleFeature ROLE_STATE = unnamed(FormatLevel.ROLE_STATE);
    static final RoleFeature WORKFLOWS = several(FormatLevel.WORKFLOWS, "roles of kind workflow").atUpload("");
    static final RoleFeature APPLICATIONS = one(FormatLevel.APPLICATIONS, "what this package or its keys use").atUpload("");
    static final RoleFeature SCALING = several(FormatLevel.SCALING, "the keys scale, resources and rebalance");
    static final RoleFeature DATABASES = one(FormatLevel.DATABASES, "the key databases").atUpload("");
    static final RoleFeature IDENTITIES = several(FormatLevel.IDENTITIES, "the keys identity and sign-in");
    static final RoleFeature NETWORKS = several(FormatLevel.NETWORKS, "the keys ports, publish, private and client-networks");
    static final RoleFeature ENDPOINTS = one(FormatLevel.COMPOSE, "the key endpoints");
    static final RoleFeature VOLUMES =
            several(FormatLevel.VOLUMES, "volumes and the key update").atUpload("the keys volumes, volumes-of and update");
    static final RoleFeature SHARED_VOLUMES = several(FormatLevel.SHARED_VOLUMES, "shared and read-only volumes");
    static final RoleFeature DURABLE_VOLUMES = several(FormatLevel.DURABLE_VOLUMES, "the keys durable and failover");
    static final RoleFeature IMAGES = several(FormatLevel.IMAGES, "images and the keys depends-on and starts-after");
    static final RoleFeature GATEWAY = several(FormatLevel.GATEWAY, "the keys for the gateway, such as protocol and compression");

    static RoleFeature one(int level, String subject) {
        return new RoleFeature(level, subject + ", which needs format level " + level, subject);
    }

    static RoleFeature several(int level, String subject) {
        return new RoleFeature(level, subject + ", which need format level " + level, subject);
    }

    static RoleFeature unnamed(int level) {
        return new RoleFeature(level, "what this package uses", "");
    }

    RoleFeature atUpload(String subject) {
        return new RoleFeature(level, atDeploy, subject);
    }
}
