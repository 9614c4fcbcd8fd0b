package io.lazuli.testsupport;

/** Tells a test whether to run its long form, as {@code mvn verify -Plong} does, or its short one with a fixed plan. */
public final class LongForm {

    private LongForm() {}

    public static boolean isOn() {
        return System.getProperty("lazuli.fault.long") != null;
    }

    /** The value for the form that runs. */
    public static <T> T choose(T inShortForm, T inLongForm) {
        return isOn() ? inLongForm : inShortForm;
    }
}
