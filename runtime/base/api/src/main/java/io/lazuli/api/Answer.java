package io.lazuli.api;

/** A reply with one of its endpoint's statuses. */
public record Answer<R>(int status, R reply) {}
