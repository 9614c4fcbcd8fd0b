package io.lazuli.host.packages;

import io.lazuli.packing.ZipDirectory;
import io.lazuli.spec.conf.InvalidPackageException;
import io.lazuli.spec.conf.PackageLimits;
import java.io.IOException;
import java.nio.file.Path;

/** The list of a zip file's entries. {@link java.util.zip.ZipFile} reads it whole, so its size is looked up first. */
final class CentralDirectory {

    private CentralDirectory() {}

    static void check(long sizeBytes) throws InvalidPackageException {
        if (sizeBytes > PackageLimits.MAX_DIRECTORY_BYTES) {
            throw new InvalidPackageException(InvalidPackageException.Code.TOO_LARGE, "the package has too many entries: "
                    + "their list takes more than " + (PackageLimits.MAX_DIRECTORY_BYTES >> 20) + " MiB");
        }
    }

    /** As the archive's end record says; 0 if there is none. */
    static long sizeBytes(Path archive) throws IOException {
        return ZipDirectory.sizeBytes(archive);
    }
}
