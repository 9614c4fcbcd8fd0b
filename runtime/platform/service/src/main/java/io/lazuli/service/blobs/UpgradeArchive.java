package io.lazuli.service.blobs;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.Optional;

/** Keeps the archive of one version of Lazuli, from its upload until all nodes have unpacked it. The methods block. */
public interface UpgradeArchive {

    /** Replaces the stored archive. The nodes check the checksum. */
    void write(String sha256, long sizeBytes, InputStream content) throws IOException;

    /** Empty unless this archive is the stored one. */
    Optional<Long> sizeBytes(String sha256) throws IOException;

    void copyTo(Path file) throws IOException;

    void delete() throws IOException;
}
