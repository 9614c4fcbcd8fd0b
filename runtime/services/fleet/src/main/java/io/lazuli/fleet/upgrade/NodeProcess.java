package io.lazuli.fleet.upgrade;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The process of this node, and the versions of Lazuli that it can run. A version that an upgrade has brought is named by the
 * SHA-256 of its archive. The methods may block. The message of an {@link IOException} is for the operator.
 */
public interface NodeProcess {

    /** Writes an archive into a file. */
    interface ArchiveSource {

        void copyTo(Path file) throws IOException;
    }

    /** Differs after each restart, although the process id stays. */
    String incarnation();

    String version();

    /** Fails if something else upgrades this node, or if another user could change its versions. */
    void checkUpgradable() throws IOException;

    /** Unpacks a version, checks that it can run here at the cloud's format level, and returns its name for people. */
    String stage(String sha256, long sizeBytes, ArchiveSource source, int formatLevel) throws IOException;

    /** When the version was unpacked here, in epoch milliseconds. Empty if that is not known. */
    OptionalLong stagedAtMillis(String sha256);

    /** Fails if it is clear that the node would not start again, with that version or else as it is. */
    void checkRestart(Optional<String> version) throws IOException;

    /** Records the version's archives for fast starts, once. A failure only makes starts slower. */
    void prepare(String version);

    /**
     * Begins an orderly stop, after which the node starts again. It returns at once, and ignores further calls.
     *
     * @param version runs on trial: the present one returns unless it calls {@link #confirm} within the timeout
     */
    void restart(Optional<String> version, Duration timeout);

    boolean onTrial();

    /** Ends the trial, so that later starts run this version. */
    void confirm() throws IOException;

    /** Deletes all unpacked versions but the running one. */
    void deleteOtherVersions() throws IOException;

    /** @throws IOException if somebody has put another build in the place of this version */
    default void checkUnchanged(String version) throws IOException {}
}
