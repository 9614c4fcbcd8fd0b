package io.lazuli.spec.instance;

/** An instance's life, as {@code ps} shows it. The transitions are drawn in {@link io.lazuli.host.instance.InstanceLife}. */
public enum InstanceState {
    STARTING("Starting"),
    READY("Ready"),
    STOPPING("Stopping"),
    STOPPED("Stopped"),
    /** Ended by itself; it is started again after a back-off. */
    CYCLING("Cycling"),
    /** Ended quickly too many times in a row; still started again, at the longest back-off. */
    FAILED("Failed"),
    /** A web instance that was Ready and fails its health check: it gets no requests. */
    UNHEALTHY("Unhealthy"),
    /** Its program has exited with 0 and is not restarted. It is reported until the deployment has stored that. */
    DONE("Done");

    private final String word;

    InstanceState(String word) {
        this.word = word;
    }

    /** What people and roles are shown, e.g. {@code Ready}. */
    public String word() {
        return word;
    }
}
