package io.lazuli.spec.web;

import io.lazuli.spec.role.Durability;

/**
 * What gateways must know of an instance that is durable or fails over by itself.
 *
 * @param stalled whether its snapshots have been failing for some seconds
 */
public record AnswerGate(Durability durability, Barrier barrier, boolean stalled) {}
