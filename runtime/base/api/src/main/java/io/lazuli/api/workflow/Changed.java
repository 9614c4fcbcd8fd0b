package io.lazuli.api.workflow;

/** @param changed false if there was nothing to do */
public record Changed(boolean changed) {}
