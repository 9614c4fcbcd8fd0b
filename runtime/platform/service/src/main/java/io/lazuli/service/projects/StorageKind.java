package io.lazuli.service.projects;

import io.lazuli.kernel.config.Sizes;

/** What one of the {@link StorageQuotas} limits. */
public enum StorageKind {

    DATABASE_COUNT("databases", "--max-databases"),
    DATABASE_BYTES("databases", "--max-database-size"),
    IMAGE_BYTES("images", "--max-images"),
    SNAPSHOT_BYTES("snapshots", "--max-snapshots");

    private final String subject;
    private final String option;

    StorageKind(String subject, String option) {
        this.subject = subject;
        this.option = option;
    }

    /**
     * The message of a refusal, which names the quota and its use.
     *
     * @param remedy what the project's team can do by itself
     */
    public String refusal(String project, long used, long limit, String remedy) {
        return "project '" + project + "' uses " + amount(used) + " of its quota of " + amount(limit)
                + (this == DATABASE_COUNT ? " for the number of " : " for ") + subject + "; " + remedy
                + ", or ask an owner of the cloud to raise it with 'lazuli project set " + project + " " + option + "'";
    }

    private String amount(long value) {
        return this == DATABASE_COUNT ? Long.toString(value) : Sizes.format(value);
    }
}
