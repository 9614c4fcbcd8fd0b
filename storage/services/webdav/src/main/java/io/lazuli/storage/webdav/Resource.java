package io.lazuli.storage.webdav;

import io.lazuli.storage.client.FileBlobs;
import io.lazuli.storage.partition.blob.BlobState;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** What is found at a path. */
sealed interface Resource {

    DavPath path();

    /** The blob of a file, or the empty one that marks a folder. */
    Optional<BlobState> blob();

    default boolean exists() {
        return !(this instanceof Missing);
    }

    default Map<String, String> metadata() {
        return blob().map(BlobState::metadata).orElse(Map.of());
    }

    default String href() {
        return path().href(this instanceof Folder);
    }

    static boolean marksFolder(BlobState blob) {
        return FileBlobs.isFolder(blob.name(), blob.lengthBytes(), blob.metadata());
    }

    record File(DavPath path, BlobState state) implements Resource {

        @Override
        public Optional<BlobState> blob() {
            return Optional.of(state);
        }

        String contentType() {
            return Objects.requireNonNullElseGet(state.headers().contentType(), () -> FileBlobs.contentType(path.name()));
        }

        /** A copy that is pending or has failed is empty. Nobody may take that for the file's content. */
        void requireComplete() {
            BlobState.CopyState copy = state.copy();
            if (copy != null && copy.status() == BlobState.CopyStatus.PENDING) {
                throw new DavException(409, "The file " + path.name() + " is still being copied.");
            }
            if (copy != null && copy.status() != BlobState.CopyStatus.SUCCESS && state.lengthBytes() == 0) {
                throw new DavException(409, "The file " + path.name() + " is the empty remains of a copy that has failed.");
            }
        }
    }

    /** It has no blob if it exists only because names begin with its path. */
    record Folder(DavPath path, Optional<BlobState> blob) implements Resource {}

    record Missing(DavPath path) implements Resource {

        @Override
        public Optional<BlobState> blob() {
            return Optional.empty();
        }
    }
}
