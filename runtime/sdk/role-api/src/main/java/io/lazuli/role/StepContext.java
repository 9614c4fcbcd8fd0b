package io.lazuli.role;

/** What one attempt of a step knows. */
public interface StepContext {

    /**
     * A UUID for services that must not do a thing twice. All attempts of one call of a step have the same, also after a crash.
     * Any other call has another, also in a later workflow with the same id.
     */
    String idempotencyKey();

    /** Of the workflow that has called the step. */
    String workflowId();

    /** From 1 on. An attempt that a crash has cut short is repeated with the same number. */
    int attempt();

    /** Of the instance that runs this attempt. */
    RoleContext context();
}
