package io.lazuli.packing.compose;

/** A place in a compose file or in a file of variables. The first line has the number 1. */
record SourceLine(String file, int number) {

    /** Ends the translation of one key. {@link Diagnostics} collects it. */
    static final class Refusal extends RuntimeException {

        private final transient SourceLine line;

        private Refusal(SourceLine line, String message) {
            super(message);
            this.line = line;
        }

        SourceLine line() {
            return line;
        }
    }

    Refusal refusal(String message) {
        return new Refusal(this, message);
    }
}
