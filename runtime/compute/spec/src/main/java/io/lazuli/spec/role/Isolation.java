package io.lazuli.spec.role;

/** Where an instance's code runs: in the node's JVM, in one role-host JVM per role and node, or as a program of its own. */
public enum Isolation { NODE, SERVICE, PROCESS }
