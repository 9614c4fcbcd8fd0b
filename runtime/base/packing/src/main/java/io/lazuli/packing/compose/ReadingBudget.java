package io.lazuli.packing.compose;

/** Limits all that is read of a compose file and its files of variables. What an alias or a variable repeats counts each time. */
final class ReadingBudget {

    /** The translation reads most values several times. */
    private static final int MAX_VALUES = 1_000_000;
    private static final int MAX_CHARS = 32 << 20;

    private long values;
    private long chars;
    private boolean ended;

    /** Ends the whole translation, and not only that of one key. */
    static final class ExceededException extends RuntimeException {

        private ExceededException() {
            super("with its aliases, variables and files it expands to more than " + MAX_VALUES + " values or " + MAX_CHARS
                    + " characters; repeat less, and mount large values as files");
        }
    }

    /** The file is accepted. Later looks at it repeat a part of what was read, and must not fail. */
    void end() {
        ended = true;
    }

    /** Counts one value. */
    void charge(int valueChars) {
        chars += valueChars;
        if (!ended && (++values > MAX_VALUES || chars > MAX_CHARS)) {
            throw new ExceededException();
        }
    }
}
