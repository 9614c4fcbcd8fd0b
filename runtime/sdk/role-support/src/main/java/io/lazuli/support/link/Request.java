package io.lazuli.support.link;

/** What role code and its node ask each other. Both are of the same build, so requests have no versions. */
public sealed interface Request permits JournalRequest, EntityRequest, CopyRequest, WorkflowRequest, TokenRequest {}
