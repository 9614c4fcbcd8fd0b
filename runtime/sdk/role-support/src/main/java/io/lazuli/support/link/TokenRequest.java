package io.lazuli.support.link;

/** Asks for the deployment's token for storage, when the account's keys are off. Answered with a {@link Reply.Result}. */
public record TokenRequest() implements Request {}
