package io.lazuli.spec.role;

/** Which kind of role a package's class is. */
public enum RoleKind {
    WORKER, ACTOR, WEB, JOB, QUEUE, ENTITY, WORKFLOW;

    /** Whether an instance serves until its successor is Ready. Other kinds stop first, so that their ids stay unique. */
    public boolean overlaps() {
        return this == WEB || this == ENTITY;
    }
}
