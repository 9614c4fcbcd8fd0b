package io.lazuli.packing;

/** What the Procfile of a package means. The package carries this choice. */
public enum ProcfileRules {
    /** Each line starts by itself, in {@code sh}. */
    PLAIN,
    /** Only {@code web} starts by itself. Programs get {@code DYNO} and the variables of the folder's profile. */
    HEROKU
}
