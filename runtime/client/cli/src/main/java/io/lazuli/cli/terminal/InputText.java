package io.lazuli.cli.terminal;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;

/** Finds input that is no text in its character set. Java would silently put U+FFFD in the place of such bytes. */
public final class InputText {

    private static final int REPLACEMENT = 0xFFFD;
    private static final Charset OF_LOCALE =
            Charset.forName(System.getProperty("sun.jnu.encoding", "UTF-8"), StandardCharsets.UTF_8);

    private InputText() {}

    /** Empty if the bytes are not valid in that character set. */
    public static Optional<String> decode(byte[] bytes, Charset charset) {
        try {
            return Optional.of(charset.newDecoder().decode(ByteBuffer.wrap(bytes)).toString());
        } catch (CharacterCodingException e) {
            return Optional.empty();
        }
    }

    /** What is wrong with the arguments of this process, if anything. A U+FFFD that was really given is allowed. */
    public static Optional<String> problemOfArguments(String[] arguments) {
        boolean damaged = Arrays.stream(arguments).anyMatch(word -> word.indexOf(REPLACEMENT) >= 0) && !commandLineIsText();
        return damaged ? Optional.of(problem("an argument")) : Optional.empty();
    }

    /** The path as text. Throws a {@link CliException} if that text would not name it. */
    public static String nameOf(Path file) {
        String name = file.toString();
        if (name.indexOf(REPLACEMENT) >= 0 && !(OF_LOCALE.newEncoder().canEncode(name) && Path.of(name).equals(file))) {
            throw new CliException(problem("the file name " + name));
        }
        return name;
    }

    private static boolean commandLineIsText() {
        try {
            return decode(Files.readAllBytes(Path.of("/proc/self/cmdline")), OF_LOCALE).isPresent();
        } catch (IOException e) {
            return OF_LOCALE.equals(StandardCharsets.UTF_8);
        }
    }

    private static String problem(String what) {
        return what + " is not valid " + OF_LOCALE + "; convert it, or set LC_ALL to an installed locale with its character set";
    }
}
