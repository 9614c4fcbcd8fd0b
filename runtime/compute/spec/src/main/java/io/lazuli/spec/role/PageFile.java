package io.lazuli.spec.role;

import io.lazuli.packing.PageKeys;

/**
 * A file of a package that gateways show in the place of their own page.
 *
 * @param packageDigest empty in a role's options, as is {@code folder}; the catalog has both
 * @param folder where the path is looked up before the top of the package
 */
public record PageFile(String packageDigest, String folder, String path) {

    /** Where the package of a compose file has what its services mount. */
    private static final String COMPOSE_FOLDER = "files";

    public static PageFile of(String path) {
        return new PageFile("", "", path);
    }

    public boolean isSet() {
        return !path.isEmpty();
    }

    PageFile in(String digest, RoleOptions role) {
        return isSet() ? new PageFile(digest, folderOf(role), path) : this;
    }

    private static String folderOf(RoleOptions role) {
        if (role.web().servesSite()) {
            return role.web().site();
        }
        if (role.web().runsWar()) {
            return role.web().war();
        }
        return role.hasOwnImage() ? COMPOSE_FOLDER : PageKeys.SPRING_BOOT_FOLDER;
    }
}
