package io.lazuli.bench;

/** Another engine of workflows, whose client and worker run in this JVM. */
interface WorkflowPeer extends AutoCloseable {

    /** Runs a workflow of three steps that each add one, and returns its result. Any thread. */
    int threeSteps(int input);

    @Override
    void close();
}
