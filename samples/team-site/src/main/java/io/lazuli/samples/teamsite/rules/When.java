package io.lazuli.samples.teamsite.rules;

/** Whether an action runs, by the last approval that its run has asked for. */
public enum When {
    ALWAYS("always"),
    APPROVED("if approved"),
    REJECTED("if rejected"),
    EXPIRED("if the deadline passes"),
    NOT_APPROVED("if rejected or at the deadline");

    private final String label;

    When(String label) {
        this.label = label;
    }

    public String label() {
        return label;
    }

    boolean holds(Verdict verdict) {
        return switch (this) {
            case ALWAYS -> true;
            case APPROVED -> verdict == Verdict.APPROVED;
            case REJECTED -> verdict == Verdict.REJECTED;
            case EXPIRED -> verdict == Verdict.EXPIRED;
            case NOT_APPROVED -> verdict == Verdict.REJECTED || verdict == Verdict.EXPIRED;
        };
    }
}
