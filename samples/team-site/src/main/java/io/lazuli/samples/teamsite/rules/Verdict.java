package io.lazuli.samples.teamsite.rules;

/** How an approval has ended. */
public enum Verdict {
    /** It is open, or none was asked for. */
    NONE("Waiting"),
    APPROVED("Approved"),
    REJECTED("Rejected"),
    EXPIRED("Not answered in time"),
    /** Its run has ended first. */
    WITHDRAWN("Withdrawn");

    private final String label;

    Verdict(String label) {
        this.label = label;
    }

    public String label() {
        return label;
    }
}
