package io.lazuli.gateway;

/** Why a request to a role on demand is not held, or not any longer. */
public enum HoldRefusal {
    TIMEOUT("has had no ready instance for as long as a request may wait"),
    NO_ROOM("has no ready instance, and too many requests wait for one"),
    NO_MAJORITY("has no ready instance, and none can start while the cloud lacks a majority of its storage nodes");

    private final String explanation;

    HoldRefusal(String explanation) {
        this.explanation = explanation;
    }

    /** Follows the name of the role. */
    String explanation() {
        return explanation;
    }
}
