package io.lazuli.cli.backup;

import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.InputText;
import io.lazuli.kernel.config.TextEncoding;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** A passphrase or key from a file or a variable. None is an argument, because other users of the machine can read those. */
final class SecretText {

    private static final int MAX_BYTES = 4096;

    private SecretText() {}

    /** @param file its first line counts; null to use the variable, whose value is null if it is not set */
    static Optional<String> of(Path file, String valueOfVariable) {
        if (file == null) {
            return Optional.ofNullable(valueOfVariable).filter(text -> !text.isEmpty());
        }
        byte[] bytes;
        try (InputStream in = Files.newInputStream(file)) {
            bytes = in.readNBytes(MAX_BYTES + 1);
        } catch (IOException e) {
            throw new CliException(file + " does not exist or cannot be read");
        }
        if (bytes.length > MAX_BYTES || InputText.decode(bytes, TextEncoding.of(bytes)).isEmpty()) {
            throw new CliException(file + " is not text in UTF-8 of at most " + MAX_BYTES + " bytes");
        }
        return Optional.of(TextEncoding.decode(bytes).lines().findFirst().filter(line -> !line.isEmpty())
                .orElseThrow(() -> new CliException("the first line of " + file + " is empty")));
    }
}
