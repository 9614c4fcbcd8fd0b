package io.lazuli.fabric.backup;

import io.lazuli.api.backup.BackupException;
import io.lazuli.api.backup.BackupException.Reason;
import io.lazuli.fabric.api.FabricErrorCode;
import io.lazuli.fabric.api.FabricException;
import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.Failures;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** Calls of the fabric during a backup or restore. */
public final class FabricCalls {

    private FabricCalls() {}

    /** Blocks. A refusal becomes a {@link BackupException}. */
    public static <T> T await(CompletionStage<T> call) {
        try {
            return Blocking.await(call);
        } catch (FabricException e) {
            Reason reason = switch (e.code()) {
                case UNAVAILABLE, ACCOUNT_BEING_DELETED -> Reason.BUSY;
                case ACCOUNT_ALREADY_EXISTS, DEPLOYMENT_ALREADY_EXISTS -> Reason.EXISTS;
                default -> Reason.FAILED;
            };
            throw new BackupException(reason, e.getMessage(), e);
        }
    }

    /** Empty if the fabric answers that there is no such thing. */
    public static <T> Optional<T> awaitUnless(CompletionStage<T> call, FabricErrorCode notFound) {
        return await(call.thenApply(Optional::of).exceptionally(failure -> {
            if (Failures.cause(failure) instanceof FabricException refused && refused.code() == notFound) {
                return Optional.empty();
            }
            throw Failures.unchecked(Failures.cause(failure));
        }));
    }
}
