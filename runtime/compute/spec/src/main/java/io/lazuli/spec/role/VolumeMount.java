package io.lazuli.spec.role;

/**
 * One volume of a role.
 *
 * @param name of the same form as a role's
 * @param path normalized. It is relative to the package's tree, begins with {@code ~/}, or is absolute
 * @param sizeBytes the limit for the sum of its files' lengths
 * @param shared whether all roles of the deployment that say so mount the same directory, with the same size
 */
public record VolumeMount(String name, String path, long sizeBytes, boolean shared, boolean readOnly) {

    /** A writable volume of one instance. */
    public VolumeMount(String name, String path, long sizeBytes) {
        this(name, path, sizeBytes, false, false);
    }

    public VolumeMount withSize(long otherBytes) {
        return new VolumeMount(name, path, otherBytes, shared, readOnly);
    }

    /** As the volume's record has it, without what holds for only one role. */
    public VolumeMount plain() {
        return new VolumeMount(name, path, sizeBytes);
    }

    /** The other paths need a sandbox. */
    public boolean isInPackage() {
        return !path.startsWith("/") && !path.startsWith("~/");
    }
}
