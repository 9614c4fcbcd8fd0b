package io.lazuli.kernel.files;

import java.util.Base64;
import java.util.HexFormat;
import java.util.Optional;
import java.util.random.RandomGenerator;

/** A key of AES-256 under which a cloud stores its other keys. A type of its own, so that no log shows it. */
public record MasterKey(String base64) {

    private static final int BYTES = 32;
    private static final int ID_BYTES = 6;
    private static final String PREFIX = "lazuli-master-key:";

    /** @param random cryptographically strong */
    public static MasterKey random(RandomGenerator random) {
        byte[] bytes = new byte[BYTES];
        random.nextBytes(bytes);
        return new MasterKey(Base64.getEncoder().encodeToString(bytes));
    }

    /** Reads a {@link #line}, or the bare Base64 that other tools make. It is empty if the text is neither. */
    static Optional<MasterKey> parse(String line) {
        String base64 = line.substring(line.lastIndexOf(':') + 1);
        if (!base64.matches("[A-Za-z0-9+/]{42}[AEIMQUYcgkosw048]=")) {
            return Optional.empty();
        }
        return Optional.of(new MasterKey(base64)).filter(key -> line.equals(base64) || line.equals(key.line()));
    }

    /** The id in it is also a checksum. */
    String line() {
        return PREFIX + id() + ":" + base64;
    }

    public byte[] bytes() {
        return Base64.getDecoder().decode(base64);
    }

    /** Names the key, and is no secret. */
    public String id() {
        return HexFormat.of().formatHex(Sha256.bytesOf(PREFIX + base64), 0, ID_BYTES);
    }

    /** Without the key. */
    @Override
    public String toString() {
        return "MasterKey[" + id() + "]";
    }
}
