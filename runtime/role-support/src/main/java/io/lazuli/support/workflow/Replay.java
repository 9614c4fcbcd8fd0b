package io.lazuli.support.workflow;

/** Runs the code of a workflow against its history. */
final class Replay {

    private Replay() {}

    static boolean isOnThisThread() {
        return false;
    }

    static Decision decide(WorkflowCode code, Episode episode) throws InterruptedException {
        return new Decision.Hold("this version cannot replay workflows");
    }
}
