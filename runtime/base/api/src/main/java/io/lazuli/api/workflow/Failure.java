package io.lazuli.api.workflow;

import io.lazuli.api.Omittable;

/**
 * Why a step or a workflow has failed, as its worker has told it.
 *
 * @param permanent whether it is not to be tried again
 */
public record Failure(String type, String message, @Omittable String stackTrace, boolean permanent, @Omittable Failure cause) {}
