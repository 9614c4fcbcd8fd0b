package io.lazuli.storage.workflow;

import java.util.Locale;

/** What a token allows. The letters are part of tokens. */
public enum Right {
    /** To look at workflows, to list them and to wait for them. */
    READ('r'),
    /** To start, signal, terminate, suspend, resume and purge. */
    WRITE('w'),
    /** To be a worker. */
    WORK('p'),
    /** To create and delete hubs. */
    MANAGE('m');

    private final char letter;

    Right(char letter) {
        this.letter = letter;
    }

    char letter() {
        return letter;
    }

    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
