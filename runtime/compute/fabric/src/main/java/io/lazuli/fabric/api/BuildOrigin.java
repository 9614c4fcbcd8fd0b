package io.lazuli.fabric.api;

/**
 * The build that has made the package of a version.
 *
 * @param commit empty if it is not known
 */
public record BuildOrigin(int number, String commit) {

    public static final BuildOrigin NONE = new BuildOrigin(0, "");

    public boolean exists() {
        return number > 0;
    }
}
