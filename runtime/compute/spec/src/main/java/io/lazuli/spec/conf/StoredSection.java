package io.lazuli.spec.conf;

import io.lazuli.role.delivery.QueueOptions;
import io.lazuli.spec.role.EntityOptions;
import io.lazuli.spec.role.IdentityOptions;
import io.lazuli.spec.role.ImageOptions;
import io.lazuli.spec.role.JobOptions;
import io.lazuli.spec.role.NetworkOptions;
import io.lazuli.spec.role.RoleOptions;
import io.lazuli.spec.role.RoleSpec;
import io.lazuli.spec.role.Sizing;
import io.lazuli.spec.role.VolumeOptions;
import io.lazuli.spec.role.WebOptions;
import java.util.function.Predicate;

/** The JSON objects in which a role is stored, in their order. A section that the role does not use is left out. */
public enum StoredSection {
    ROLE("", "", RoleFeature.FIRST, options -> true),
    OPTIONS("/options", "options.", RoleFeature.WEB_ROLES, options -> !options.equals(RoleOptions.NONE)),
    JOB("/options/job", "options.job.", RoleFeature.UPDATES, options -> !options.job().equals(JobOptions.DEFAULT)),
    QUEUE("/options/queue", "options.queue.", RoleFeature.ROLE_STATE, options -> !options.queue().equals(QueueOptions.NONE)),
    ENTITY("/options/entity", "options.entity.", RoleFeature.ROLE_STATE,
            options -> !options.entity().equals(EntityOptions.DEFAULT)),
    WEB("/options/web", "options.web.", RoleFeature.APPLICATIONS, options -> !options.web().equals(WebOptions.NONE)),
    GATEWAY("/options/gateway", "options.web.", RoleFeature.GATEWAY, options -> options.web().hasGatewayKeys()),
    SIZING("/options/sizing", "options.sizing.", RoleFeature.SCALING, options -> !options.sizing().equals(Sizing.NONE)),
    SCALE("/options/sizing/scale", "options.sizing.scale.", RoleFeature.SCALING, options -> options.sizing().scale().isSet()),
    IDENTITY("/options/identity", "options.identity.", RoleFeature.IDENTITIES,
            options -> !options.identity().equals(IdentityOptions.NONE)),
    NETWORK("/options/network", "options.network.", RoleFeature.NETWORKS,
            options -> !options.network().equals(NetworkOptions.NONE)),
    VOLUMES("/options/volumes", "options.volumes.", RoleFeature.VOLUMES,
            options -> !options.volumes().equals(VolumeOptions.NONE)),
    IMAGE("/options/image", "options.image.", RoleFeature.IMAGES, options -> !options.image().equals(ImageOptions.NONE)),
    PROCESS("/options/image/process", "options.image.process.", RoleFeature.IMAGES, IMAGE.used),
    HEALTH("/options/image/health", "options.image.health.", RoleFeature.IMAGES, IMAGE.used),
    /** Further components of {@link RoleOptions} itself. They follow the other sections. */
    MORE_OPTIONS("/options", "options.", RoleFeature.WEB_ROLES, OPTIONS.used);

    private final String pointer;
    /** The path of its record in a {@link RoleSpec}. */
    final String pathPrefix;
    /** Of the keys that it has had from the start. */
    final RoleFeature feature;
    private final Predicate<RoleOptions> used;

    StoredSection(String pointer, String pathPrefix, RoleFeature feature, Predicate<RoleOptions> used) {
        this.pointer = pointer;
        this.pathPrefix = pathPrefix;
        this.feature = feature;
        this.used = used;
    }

    /** The JSON pointer of its object within a stored role. */
    public String pointer() {
        return pointer;
    }

    /** Whether the role has something to store in it. */
    public boolean isUsedBy(RoleSpec role) {
        return used.test(role.options());
    }
}
