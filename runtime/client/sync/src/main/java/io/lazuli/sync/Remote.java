package io.lazuli.sync;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The blobs below one prefix of one container. Every method blocks, may be called by many threads at once, and ends when
 * its thread is interrupted.
 *
 * <p>Names are relative to the prefix and otherwise as the cloud has them. An ETag has the same spelling in every answer, and the
 * one that a write returns is the one that the changes show for it. {@code expected} is the ETag that the blob must have;
 * if it is empty, the blob must not exist. The cloud's failures are {@link RemoteException}s.
 * An {@link IOException} is the local file's.
 */
public interface Remote {

    /** What a name holds. */
    enum Kind {
        FILE,
        /** An empty blob that stands for a folder. The changes cannot tell one whose name lacks the slash, and say FILE. */
        FOLDER,
        /** The destination of a copy that is pending or has failed. */
        INCOMPLETE,
        /** Only in changes, with an empty ETag. */
        DELETED
    }

    /**
     * A name as a listing or a change shows it.
     *
     * @param created when the blob was made, or when this change was; it only tells which of two names is older
     * @param source the blob whose very bytes this one has, if a change tells that
     */
    record Item(String name, Kind kind, String etag, long length, Instant created, Optional<Source> source) {

        public Item(String name, Kind kind, String etag, long length) {
            this(name, kind, etag, length, Instant.EPOCH, Optional.empty());
        }
    }

    /** The blob that a move has copied. After a change of properties it is the same name as it was, without an ETag. */
    record Source(String name, Optional<String> etag) {}

    /** @param complete whether the source is known to be deleted */
    record Moved(Blob blob, boolean complete) {}

    /** @param next the marker of the next page, if there is one */
    record Listing(List<Item> items, Optional<String> next) {}

    /** @param more if false, every change that was acknowledged before the call began lies before {@code cursor} */
    record Changes(List<Item> items, String cursor, boolean more) {}

    /** What travels beside the bytes. A blob without a stored time has that of its last change. */
    record Attributes(Instant modified, boolean executable) {}

    /** @param md5 the stored Content-MD5 as it is spelled, or empty; only a hint */
    record Blob(Kind kind, String etag, long length, Attributes attributes, String md5) {}

    /** The first {@code length} bytes of an open file, which is read only by position. */
    record Upload(FileChannel content, long length, Attributes attributes, Check beforeCommit) {}

    /** Must be called after the last byte was read and before the request that makes the blob. It throws to prevent that. */
    interface Check {
        void run() throws IOException;
    }

    /** Learns that the bytes before a position will not change any more. Calls do not overlap, and end with the download. */
    interface Progress {
        void reached(long position) throws IOException;
    }

    /** Names account, container and prefix, without a secret. A folder is bound to this text. */
    String address();

    /** A cursor for now. */
    String cursor() throws RemoteException;

    /** The changes behind the cursor, those of one name in order. If there are none, it waits that long for one. */
    Changes changes(String cursor, Duration wait) throws RemoteException;

    /** A page of all blobs, in the order of their names. */
    Listing list(Optional<String> marker) throws RemoteException;

    Optional<Blob> stat(String name) throws RemoteException;

    Blob upload(String name, Optional<String> expected, Upload upload) throws RemoteException, IOException;

    /**
     * Writes the bytes that have this ETag into {@code target}, which is open for reading too and may hold bytes of an earlier
     * try. It writes nothing unless the result is of the kind FILE.
     *
     * @param similar a local file that may have some of the blocks; it may change, so each block is verified as it is used
     * @param progress need not be told of all bytes
     */
    Blob download(String name, String etag, Optional<FileChannel> similar, FileChannel target, Progress progress)
            throws RemoteException, IOException;

    /**
     * Copies inside the cloud, and returns when this very copy has succeeded.
     *
     * @param attributes of the new blob
     */
    Blob copy(String source, String sourceEtag, String name, Optional<String> expected, Attributes attributes)
            throws RemoteException;

    /**
     * Lets the cloud move a blob to a name that is free, so that it stays the same file for others. It keeps its attributes.
     *
     * @return empty if the cloud has done nothing, and a copy or an upload may still work
     */
    Optional<Moved> move(String source, String sourceEtag, String name) throws RemoteException;

    /** Changes only time and executable bit, and returns the new ETag. */
    String setAttributes(String name, String etag, Attributes attributes) throws RemoteException;

    /** Makes the marker of a folder, which must not exist, and returns its ETag. The name ends with a slash. */
    String makeFolder(String name) throws RemoteException;

    /** Returns only if this call has deleted the blob. One that is gone already is {@code CHANGED}. */
    void delete(String name, String etag) throws RemoteException;

    /** Makes the container keep what is overwritten or deleted. */
    void keepVersions() throws RemoteException;
}
