package io.lazuli.spec.web;

/** The domain below which each deployment has its default host name; empty if there is none. */
public record CloudDomain(String name) {}
