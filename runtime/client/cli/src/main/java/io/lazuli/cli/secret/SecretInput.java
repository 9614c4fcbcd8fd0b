package io.lazuli.cli.secret;

import io.lazuli.api.secret.SecretApi;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.InputText;
import io.lazuli.cli.terminal.Keyboard;
import io.lazuli.kernel.config.TextEncoding;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** The value of a secret, from a file, a pipe or the keyboard. No error quotes it. */
public final class SecretInput {

    /** The largest value in UTF-32, with a byte order mark and a line end. */
    private static final int MAX_BYTES = 4 * (SecretApi.MAX_VALUE_BYTES + 3);

    private SecretInput() {}

    /** One line from standard input, such as a password. @param what begins the prompt, if a person types it */
    public static String line(String what) {
        String value = read(null, what, false);
        if (value.lines().count() > 1) {
            throw new CliException("standard input has several lines; give only one");
        }
        return value;
    }

    /** @param file null or {@code -} for standard input */
    static String read(Path file, String what, boolean keepsLineEnd) {
        boolean piped = file == null || file.toString().equals("-");
        Optional<Keyboard> keyboard = piped ? Keyboard.find() : Optional.empty();
        if (keyboard.isPresent()) {
            return checked(keyboard.get().readHidden(what + " (one line; it is not shown): "));
        }
        try (InputStream in = piped ? System.in : Files.newInputStream(file)) {
            return valueOf(in.readNBytes(MAX_BYTES + 1), keepsLineEnd);
        } catch (IOException e) {
            throw new CliException(piped ? "standard input cannot be read" : file + " does not exist or cannot be read");
        }
    }

    /** Editors and {@code echo} end a line. A value of several lines stays whole, because some keys need their last line end. */
    static String valueOf(byte[] bytes, boolean keepsLineEnd) {
        if (bytes.length > MAX_BYTES) {
            throw new CliException("a secret can have at most " + SecretApi.MAX_VALUE_BYTES + " bytes");
        }
        if (InputText.decode(bytes, TextEncoding.of(bytes)).isEmpty()) {
            throw new CliException("the value is not text in UTF-8 or UTF-16; encode binary data, for example with base64");
        }
        String text = TextEncoding.decode(bytes);
        boolean oneLine = text.lines().skip(1).allMatch(String::isEmpty);
        return checked(oneLine && !keepsLineEnd ? text.lines().findFirst().orElse("") : text);
    }

    private static String checked(String value) {
        return CliException.checking(() -> SecretApi.checkedValue(value));
    }
}
