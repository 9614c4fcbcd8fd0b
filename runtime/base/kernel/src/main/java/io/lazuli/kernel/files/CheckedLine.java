package io.lazuli.kernel.files;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Optional;
import java.util.zip.CRC32C;

/** A file of one line of ASCII, which ends with a space and the CRC-32C of the text before it. */
public final class CheckedLine {

    private CheckedLine() {}

    /** Empty if the file is missing or damaged. */
    public static Optional<String> read(Path file) throws IOException {
        return textOf(file).filter(line -> line.contains(" ")).flatMap(line -> {
            String text = line.substring(0, line.lastIndexOf(' '));
            return line.equals(text + " " + checksum(text)) ? Optional.of(text) : Optional.empty();
        });
    }

    public static void write(Path file, String text) throws IOException {
        DurableFiles.replace(file, text + " " + checksum(text) + "\n");
    }

    /** Eight hexadecimal digits. */
    public static String checksum(String text) {
        CRC32C crc = new CRC32C();
        crc.update(text.getBytes(StandardCharsets.UTF_8));
        return HexFormat.of().toHexDigits((int) crc.getValue());
    }

    /** Without white space at its ends; any bytes can be read. Empty if there is no such file. */
    static Optional<String> textOf(Path file) throws IOException {
        try {
            return Optional.of(Files.readString(file, StandardCharsets.ISO_8859_1).strip());
        } catch (NoSuchFileException none) {
            return Optional.empty();
        }
    }
}
