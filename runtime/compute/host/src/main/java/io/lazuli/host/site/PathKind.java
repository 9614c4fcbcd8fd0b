package io.lazuli.host.site;

/** What a package has at a path. */
public enum PathKind { FILE, DIRECTORY, ABSENT }
