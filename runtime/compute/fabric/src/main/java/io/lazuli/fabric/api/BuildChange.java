package io.lazuli.fabric.api;

/**
 * What a request to a deployment says about builds. Any but {@link #NONE} needs the format level {@code BUILDS}.
 *
 * @param origin of the request's package
 * @param startRevision of a deploy that has an origin: see {@link BuildInputs#revision}
 */
public record BuildChange(BuildOptions.Edit edit, BuildOrigin origin, long startRevision) {

    public static final BuildChange NONE = of(BuildOptions.Edit.NONE);

    public static BuildChange of(BuildOptions.Edit edit) {
        return new BuildChange(edit, BuildOrigin.NONE, 0);
    }

    /** @param sent null if the sender is of a version without builds */
    public static BuildChange orNone(BuildChange sent) {
        return sent == null ? NONE : sent;
    }
}
