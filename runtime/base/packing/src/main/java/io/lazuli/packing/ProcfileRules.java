package io.lazuli.packing;

/** What the Procfile and the profile scripts of a folder mean. Its package carries the choice. */
public enum ProcfileRules {

    /** Every line runs in {@code sh}, and starts with one instance. */
    PLAIN,
    /** Only {@code web} starts by itself, and all programs start through the {@link ProfileWrapper}. */
    HEROKU
}
