package io.lazuli.api.workflow;

import io.lazuli.api.Omittable;

/** Why a step or a workflow has failed, as its worker has told it. */
public record Failure(String type, String message, @Omittable String stackTrace, @Omittable Failure cause) {}
