package io.lazuli.role;

/**
 * What a package can hold: one of {@link WebRole}, {@link WorkerRole}, {@link QueueRole}, {@link ActorRole}, {@link EntityRole}
 * and {@link WorkflowRole}. Implementations need a public no-argument constructor.
 */
public sealed interface Role permits WebRole, WorkerRole, QueueRole, ActorRole, EntityRole, WorkflowRole {}
