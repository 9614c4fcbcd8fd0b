package io.lazuli.role;

/**
 * What a package can hold: one of {@link WebRole}, {@link WorkerRole}, {@link QueueRole}, {@link ActorRole} and {@link EntityRole}.
 * Implementations need a public no-argument constructor.
 */
public sealed interface Role permits WebRole, WorkerRole, QueueRole, ActorRole, EntityRole {}
