package io.lazuli.kernel.files;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.regex.Pattern;

/** The SHA-256 of a file in lower-case hex, by which packages are named. */
public final class FileDigest {

    private static final Pattern FORM = Pattern.compile("[0-9a-f]{64}");

    private FileDigest() {}

    /** Blocks while it reads the file. */
    public static String of(Path file) throws IOException {
        MessageDigest sha256 = Sha256.newDigest();
        try (InputStream in = new DigestInputStream(Files.newInputStream(file), sha256)) {
            in.transferTo(OutputStream.nullOutputStream());
        }
        return HexFormat.of().formatHex(sha256.digest());
    }

    public static boolean isDigest(String text) {
        return FORM.matcher(text).matches();
    }
}
