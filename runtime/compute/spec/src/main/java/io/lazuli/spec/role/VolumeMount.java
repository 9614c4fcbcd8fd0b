package io.lazuli.spec.role;

/**
 * One volume of a role.
 *
 * @param name of the same form as a role's
 * @param path normalized. It is relative to the package's tree, begins with {@code ~/}, or is absolute
 * @param sizeBytes the limit for the sum of its files' lengths
 */
public record VolumeMount(String name, String path, long sizeBytes) {

    /** The other paths need a sandbox. */
    public boolean isInPackage() {
        return !path.startsWith("/") && !path.startsWith("~/");
    }
}
