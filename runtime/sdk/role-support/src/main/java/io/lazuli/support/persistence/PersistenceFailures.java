package io.lazuli.support.persistence;

import io.lazuli.support.link.RequestException;
import java.util.Optional;
import org.apache.pekko.persistence.JournalProtocol;
import org.apache.pekko.persistence.SnapshotProtocol;

/** Pekko says that a write or a recovery has failed, and mostly leaves the reason to the exception's cause. */
public final class PersistenceFailures {

    private PersistenceFailures() {}

    /** With that reason. Any other exception is described as usual. */
    public static String describe(Throwable failure) {
        if (!isOfPersistence(failure)) {
            return String.valueOf(failure);
        }
        String reason = RequestException.messageOf(failure.getCause());
        String message = String.valueOf(failure.getMessage());
        return message.contains(reason) ? message : message + ": " + reason;
    }

    /** The reason, if this message to a persistent actor says that its stored data cannot be read. */
    public static Optional<String> ofRecovery(Object message) {
        return Optional.ofNullable(switch (message) {
            case JournalProtocol.ReplayMessagesFailure failure -> failure.cause();
            case SnapshotProtocol.LoadSnapshotFailed failure -> failure.cause();
            default -> null;
        }).map(RequestException::messageOf);
    }

    private static boolean isOfPersistence(Throwable failure) {
        return failure != null && failure.getCause() != null
                && failure.getClass().getName().startsWith("org.apache.pekko.persistence.");
    }
}
