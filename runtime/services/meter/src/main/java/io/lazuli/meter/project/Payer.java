package io.lazuli.meter.project;

import io.lazuli.api.Resource;

/**
 * A project as bills know it. A later project of the same name is another payer.
 *
 * <p>A <i>holding</i> is an owner of usage during its time with one payer. Its text is the owner's for the default project, and
 * {@code deployment/cart@shop@CREATED} for others. Stored charges and tags are keyed by it.
 */
public record Payer(String project, long createdAtMillis) {

    public static final Payer DEFAULT = new Payer(Resource.DEFAULT_PROJECT, 0);

    private static final String SEPARATOR = "@";

    public static Payer of(String holding) {
        String[] parts = holding.split(SEPARATOR);
        return parts.length == 3 ? new Payer(parts[1], Long.parseLong(parts[2])) : DEFAULT;
    }

    /** Such as {@code deployment/cart}. */
    public static String ownerOf(String holding) {
        return holding.contains(SEPARATOR) ? holding.substring(0, holding.indexOf(SEPARATOR)) : holding;
    }

    String holding(String owner) {
        return equals(DEFAULT) ? owner : owner + SEPARATOR + project + SEPARATOR + createdAtMillis;
    }
}
