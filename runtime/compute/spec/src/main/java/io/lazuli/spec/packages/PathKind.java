package io.lazuli.spec.packages;

/** What a package has at a path. */
public enum PathKind { FILE, DIRECTORY, ABSENT }
