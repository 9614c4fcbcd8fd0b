package io.lazuli.builder.toolchain;

/**
 * What builds a source. It is stored with a build, by the names of its components.
 *
 * @param image its reference; empty for the tools of the node
 * @param official whether it is an official image, and not one of the owner's list
 */
public record ToolchainChoice(String image, boolean official) {

    public static final ToolchainChoice NODE = new ToolchainChoice("", false);

    public static ToolchainChoice listed(String image) {
        return new ToolchainChoice(image, false);
    }

    public static ToolchainChoice ofOfficial(String image) {
        return new ToolchainChoice(image, true);
    }

    public boolean hasImage() {
        return !image.isEmpty();
    }
}
