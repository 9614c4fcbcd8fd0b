package io.lazuli.samples.teamsite.lists;

/** Keeps editors from breaking what owners have built on a list's columns. */
public interface DesignGuard {

    /** Throws a refusal if only an owner may make this change. */
    void checkEditorsChange(TeamList before, TeamList after);
}
