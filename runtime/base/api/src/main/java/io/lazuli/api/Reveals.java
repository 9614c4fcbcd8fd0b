package io.lazuli.api;

/** What the answer of an endpoint shows beyond the state of the cloud. */
public enum Reveals {
    NOTHING,
    /** What users have stored or their code has written: messages, logs, keys of rows. */
    DATA,
    /** What gives access: keys and signatures. It gives access to data too. */
    SECRETS
}
