package io.lazuli.sync.remote;

import io.lazuli.storage.client.BlobXml;
import io.lazuli.storage.client.StorageAnswer;
import io.lazuli.sync.RemoteException;
import io.lazuli.sync.RemoteException.Reason;
import java.io.IOException;
import java.net.HttpURLConnection;

/** Turns what went wrong into a reason for the engine and a text for the user. No text has a signature. */
final class Refusals {

    private Refusals() {}

    /** Such a refusal says nothing about one blob, and ends when the user signs in again or renews the link. */
    static boolean isOfCredential(StorageAnswer answer) {
        return answer.status() == HttpURLConnection.HTTP_UNAUTHORIZED || answer.code().equals("AuthenticationFailed")
                || answer.areKeysOff();
    }

    static RemoteException of(StorageAnswer answer, RemoteLocation location) {
        if (isOfCredential(answer)) {
            return of(Reason.UNREACHABLE, "the cloud does not accept the sign-in or link; it may have ended", answer);
        }
        if (answer.isFaultOfService()) {
            return of(Reason.UNREACHABLE, "the cloud cannot serve now", answer);
        }
        return switch (answer.code()) {
            case "ConditionNotMet", "SourceConditionNotMet", "BlobAlreadyExists", "BlobNotFound", "BlobModifiedWhileReading" ->
                    of(Reason.CHANGED, "it has changed in the cloud meanwhile", answer);
            case "CannotVerifyCopySource" -> of(answer.status() == HttpURLConnection.HTTP_NOT_FOUND ? Reason.CHANGED
                    : Reason.REFUSED, "the source of the copy cannot be read", answer);
            case "LeaseIdMissing" -> of(Reason.LEASED, "another program has locked it", answer);
            case "PendingCopyOperation" -> of(Reason.LEASED, "a copy to it is under way", answer);
            case "CursorExpired" -> of(Reason.CURSOR_EXPIRED, "the cloud no longer has the changes since the last run", answer);
            case "CursorOfOtherHistory", "InvalidCursor" -> of(Reason.OTHER_HISTORY, "the container has another history", answer);
            case "ContainerNotFound" ->
                    of(Reason.REFUSED, "the account " + location.account() + " has no container " + location.container(), answer);
            case "AuthorizationPermissionMismatch" -> of(Reason.REFUSED, "your role or link does not allow this in " + location
                    + "; with the right to read and list, use --only down", answer);
            case "UpgradeNotFinished" -> of(Reason.REFUSED, "sync works once all nodes of the cloud are upgraded", answer);
            case "OutOfRangeInput", "InvalidResourceName" ->
                    of(Reason.REFUSED, "a blob's name has at most 1,024 characters and 254 parts", answer);
            default -> of(Reason.REFUSED, message(answer), answer);
        };
    }

    static RemoteException of(IOException failure) {
        String cause = failure.getMessage() == null ? failure.getClass().getSimpleName() : failure.getMessage();
        return new RemoteException(Reason.UNREACHABLE, "the cloud cannot be reached: " + withoutSignature(cause));
    }

    static RemoteException interrupted() {
        Thread.currentThread().interrupt();
        return new RemoteException(Reason.UNREACHABLE, "interrupted");
    }

    private static RemoteException of(Reason reason, String text, StorageAnswer answer) {
        return new RemoteException(reason, withoutSignature(text) + " (" + answer.cause() + ")");
    }

    private static String message(StorageAnswer answer) {
        try {
            return BlobXml.errorMessage(answer.body());
        } catch (IOException noXml) {
            return "the cloud refuses it";
        }
    }

    private static String withoutSignature(String text) {
        return text.replaceAll("(?i)sig=[^&\\s]*", "sig=");
    }
}
