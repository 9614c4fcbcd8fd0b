package io.lazuli.cli.sync;

/** How the run of a folder has ended. Of several folders, the last in this order counts. */
enum Outcome {
    DONE(0),
    /** Some files are not synced. */
    PROBLEMS(3),
    FAILED(1),
    QUESTION(5);

    private final int exitStatus;

    Outcome(int exitStatus) {
        this.exitStatus = exitStatus;
    }

    int exitStatus() {
        return exitStatus;
    }
}
