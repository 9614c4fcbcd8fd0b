package io.lazuli.spec.role;

/** Which answers of a role wait until its volumes are stored. The names are stored. */
public enum Durability {
    OFF,
    /** Those to every method but GET, HEAD and OPTIONS. */
    WRITES,
    /** Also reads, event streams and WebSockets. */
    ALL
}
