package io.lazuli.packing.image;

import io.lazuli.kernel.files.BulkInputStream;
import io.lazuli.kernel.files.Sha256;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.regex.Pattern;

/** Digests of the form {@code sha256:HEX}. */
public final class Digests {

    public static final String PREFIX = "sha256:";

    private static final Pattern VALID = Pattern.compile(PREFIX + "[0-9a-f]{64}");

    private Digests() {}

    /** Bytes are not those that their digest and size announce. */
    public static final class MismatchException extends IOException {

        MismatchException(Blob blob, String problem) {
            super("the blob " + blob.digest() + " is damaged: " + problem);
        }
    }

    public static boolean isValid(String digest) {
        return VALID.matcher(digest).matches();
    }

    public static String checked(String digest) throws ImageException {
        if (!isValid(digest)) {
            throw new ImageException("the digest " + ImageException.quote(digest)
                    + " is not sha256: with 64 lower-case hexadecimal digits");
        }
        return digest;
    }

    public static String hex(String digest) {
        return digest.substring(PREFIX.length());
    }

    public static String of(byte[] bytes) {
        return PREFIX + Sha256.of(bytes);
    }

    public static Blob blobOf(byte[] bytes) {
        return new Blob(of(bytes), bytes.length);
    }

    static Blob blobOf(InputStream in) throws IOException {
        MessageDigest hash = Sha256.newDigest();
        long sizeBytes = in.transferTo(new DigestOutputStream(OutputStream.nullOutputStream(), hash));
        return new Blob(finish(hash), sizeBytes);
    }

    /** The stream throws a {@link MismatchException} before it gives the last bytes of a blob that is not the expected one. */
    public static InputStream verifying(InputStream in, Blob expected) {
        return new Verifying(in, expected);
    }

    private static String finish(MessageDigest hash) {
        return PREFIX + HexFormat.of().formatHex(hash.digest());
    }

    private static final class Verifying extends BulkInputStream {

        private final InputStream in;
        private final Blob expected;
        private final MessageDigest hash = Sha256.newDigest();
        private long readBytes;
        private boolean verified;

        Verifying(InputStream in, Blob expected) {
            this.in = in;
            this.expected = expected;
        }

        @Override
        public int read(byte[] into, int offset, int length) throws IOException {
            if (length == 0 || verified) {
                return length == 0 ? 0 : -1;
            }
            int count = in.read(into, offset, length);
            if (count > 0) {
                hash.update(into, offset, count);
                readBytes += count;
            }
            if (count < 0 || readBytes >= expected.sizeBytes()) {
                verify();
            }
            return count;
        }

        private void verify() throws IOException {
            if (readBytes != expected.sizeBytes() || in.read() >= 0) {
                throw new MismatchException(expected, "it has " + (readBytes < expected.sizeBytes() ? "fewer" : "more")
                        + " than the announced " + expected.sizeBytes() + " bytes");
            }
            if (!finish(hash).equals(expected.digest())) {
                throw new MismatchException(expected, "its bytes have another digest");
            }
            verified = true;
        }

        @Override
        public void close() throws IOException {
            in.close();
        }
    }
}
