package io.lazuli.fabric.packages;

import io.lazuli.spec.conf.InvalidPackageException;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** The first bytes of an image's blob in a backup. A restore tells it from a package by them, so no package may begin so. */
public final class ImageMark {

    public static final String TEXT = "lazuli-image-blob ";

    private ImageMark() {}

    /** Consumes nothing. */
    public static boolean begins(BufferedInputStream bytes) throws IOException {
        bytes.mark(TEXT.length());
        String first = new String(bytes.readNBytes(TEXT.length()), StandardCharsets.US_ASCII);
        bytes.reset();
        return first.equals(TEXT);
    }

    static void refuseIn(Path jar) throws IOException, InvalidPackageException {
        try (BufferedInputStream bytes = new BufferedInputStream(Files.newInputStream(jar))) {
            if (begins(bytes)) {
                throw new InvalidPackageException(
                        InvalidPackageException.Code.OUT_OF_RANGE, "a package must not begin with '" + TEXT + "'");
            }
        }
    }
}
