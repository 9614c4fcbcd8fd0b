package io.lazuli.builder.work;

/** Why a build fails. The message is for the one who has started it. */
public final class BuildFailure extends RuntimeException {

    private static final long serialVersionUID = 1;

    public BuildFailure(String message) {
        super(message);
    }
}
