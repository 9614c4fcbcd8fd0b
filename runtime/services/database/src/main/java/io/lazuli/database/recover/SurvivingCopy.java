package io.lazuli.database.recover;

import io.lazuli.database.copy.CopyRecord;
import io.lazuli.database.engine.Installations;
import io.lazuli.database.engine.StoppedCopy;
import io.lazuli.database.model.DatabaseException;
import io.lazuli.database.model.WalPosition;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletionException;

/**
 * A copy of a database in the directory of an old node.
 *
 * @param record empty if its file is missing or damaged
 * @param end of its WAL
 * @param defect why it cannot be used; empty if it can
 */
record SurvivingCopy(Path directory, Optional<CopyRecord> record, WalPosition end, String defect) {

    /** @throws DatabaseException if the person must do something before the copy can be judged */
    static SurvivingCopy read(Path directory, Installations installations) {
        StoppedCopy files = new StoppedCopy(directory);
        Optional<CopyRecord> record = Optional.empty();
        try {
            files.orphan().ifPresent(pid -> {
                throw new DatabaseException(DatabaseException.Reason.CONFLICT,
                        "a database server still runs in " + directory + "; end it with 'kill -QUIT " + pid + "'");
            });
            record = CopyRecord.read(directory);
            return new SurvivingCopy(directory, record, files.end(installations), "");
        } catch (AccessDeniedException e) {
            throw new DatabaseException(DatabaseException.Reason.INVALID,
                    e.getFile() + " may not be read; run this as the user of the node");
        } catch (IOException e) {
            String defect = e instanceof NoSuchFileException missing ? missing.getFile() + " is missing" : e.getMessage();
            return new SurvivingCopy(directory, record, WalPosition.NONE, String.valueOf(defect));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CompletionException(e);
        }
    }

    /** Of its database. */
    String id() {
        return directory.getFileName().toString();
    }

    boolean isUsable() {
        return defect.isEmpty();
    }

    /** Somebody has promoted it by hand, so it may lack commits however far its WAL reaches. */
    boolean isForeign() {
        return new StoppedCopy(directory).isForeign();
    }

    void copyTo(Path target) throws IOException {
        new StoppedCopy(directory).copyTo(target);
    }
}
