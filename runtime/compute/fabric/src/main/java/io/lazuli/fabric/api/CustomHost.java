package io.lazuli.fabric.api;

/** A host name or a wildcard that a deployment has beside its default names, in any version, or is about to get. */
public record CustomHost(String host, String deployment, String project) {}
