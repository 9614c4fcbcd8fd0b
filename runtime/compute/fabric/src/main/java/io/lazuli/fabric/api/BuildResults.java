package io.lazuli.fabric.api;

import io.lazuli.api.Call;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Tells a deploy about the build that it names. */
public interface BuildResults {

    BuildResults NONE = (call, deployment, number, packageDigest) -> CompletableFuture.failedStage(
            new FabricException(FabricErrorCode.VERSION_NOT_FOUND, "'" + deployment + "' has no build " + number));

    /**
     * @param commit empty if it is not known
     * @param startRevision as {@link BuildInputs#revision}
     */
    record Result(String commit, long startRevision) {}

    /** Fails unless that build belongs to the deployment's project, has succeeded, and has made this package or its images. */
    CompletionStage<Result> find(Call call, String deployment, int number, String packageDigest);
}
