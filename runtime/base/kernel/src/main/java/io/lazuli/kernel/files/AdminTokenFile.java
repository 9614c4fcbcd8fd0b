package io.lazuli.kernel.files;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * The admin token of a node whose cloud can replace it. The file goes before {@code lazuli.admin.token}. It lies among the
 * node's certificates, because it changes with them.
 */
public final class AdminTokenFile {

    public static final String NAME = "admin.token";

    /** Root reads this file and the node writes it. So a link to any other file must not pass for a token. */
    private static final String PREFIX = "lazuli.admin.token=";
    private static final int MAX_BYTES = 1 << 14;
    private static final int TOKEN_BYTES = 32;

    private AdminTokenFile() {}

    /** @param random cryptographically strong */
    public static String generate(RandomGenerator random) {
        byte[] bytes = new byte[TOKEN_BYTES];
        random.nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }

    /**
     * It is empty only if there is no such file.
     *
     * @throws IOException if the file is damaged or cannot be read; the message quotes nothing of it
     */
    public static Optional<String> read(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            String text = new String(in.readNBytes(MAX_BYTES), StandardCharsets.UTF_8);
            if (!text.startsWith(PREFIX) || !text.endsWith("\n") || text.strip().equals(PREFIX)) {
                throw new IOException(file + " is damaged; copy it from another node");
            }
            return Optional.of(text.substring(PREFIX.length()).strip());
        } catch (NoSuchFileException none) {
            return Optional.empty();
        }
    }

    /** The content of the file. */
    public static String text(String token) {
        return PREFIX + token + "\n";
    }
}
