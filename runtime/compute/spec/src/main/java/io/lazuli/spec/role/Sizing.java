package io.lazuli.spec.role;

/**
 * How many instances a role has, how large they are, and whether they move. From the format level {@code SCALING} on.
 *
 * @param pinned whether rebalancing leaves its instances where they are
 */
public record Sizing(ScaleRule scale, Resources resources, boolean pinned) {
    public static final Sizing NONE = new Sizing(ScaleRule.NONE, Resources.NONE, false);
}
