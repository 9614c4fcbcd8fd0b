package io.lazuli.cli.importing;

import io.lazuli.cli.terminal.CliException;
import io.lazuli.kernel.config.TextEncoding;
import java.io.BufferedInputStream;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.Charset;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.postgresql.core.Encoding;

/** Text without its byte order mark, in which invalid bytes are NUL. */
record ImportText(Reader reader, Charset charset) {

    static final Charset WINDOWS = Charset.forName("windows-1252");

    private static final char MARK = 0xFEFF;
    private static final Pattern DECLARED = Pattern.compile("(?m)^SET client_encoding = '(\\w+)';");
    /** Windows-1252 is valid UTF-8 here and there by chance. With more of that, the file mixes both. */
    private static final int MIN_INVALID_PER_VALID = 10;

    static ImportText of(InputStream in, Charset charset) throws IOException {
        Reader reader = new BufferedReader(new InputStreamReader(in, charset.newDecoder().replaceWith("\0")
                .onMalformedInput(CodingErrorAction.REPLACE).onUnmappableCharacter(CodingErrorAction.REPLACE)));
        ImportText text = new ImportText(reader, charset);
        text.skipIf(MARK);
        return text;
    }

    /** In the character set that the script declares, unless PowerShell has saved it as UTF-16. */
    static ImportText ofScript(InputStream script, Optional<Charset> given) throws IOException {
        InputStream in = new BufferedInputStream(script);
        in.mark(ImportFile.HEAD_BYTES);
        byte[] head = in.readNBytes(ImportFile.HEAD_BYTES);
        in.reset();
        Matcher declared = DECLARED.matcher(new String(head, StandardCharsets.ISO_8859_1));
        return of(in, given.or(() -> TextEncoding.wide(head)).orElseGet(
                () -> declared.find() ? charsetOf(declared.group(1)) : StandardCharsets.UTF_8));
    }

    /** SQL_ASCII is any bytes, and mostly UTF-8. */
    private static Charset charsetOf(String encoding) {
        return encoding.equals("SQL_ASCII") ? StandardCharsets.UTF_8
                : Charset.forName(Encoding.getDatabaseEncoding(encoding).name());
    }

    /** Reads all of a file that declares nothing. */
    static Charset guess(InputStream file) throws IOException {
        InputStream in = new BufferedInputStream(file);
        in.mark(ImportFile.HEAD_BYTES);
        byte[] head = in.readNBytes(Integer.BYTES);
        in.reset();
        if (TextEncoding.wide(head).isPresent() || new String(head, StandardCharsets.UTF_8).indexOf(MARK) == 0) {
            return TextEncoding.of(head);
        }
        Reader reader = of(in, StandardCharsets.UTF_8).reader();
        long invalid = 0;
        long valid = 0;
        char[] chars = new char[ImportFile.HEAD_BYTES];
        for (int count = reader.read(chars); count > 0; count = reader.read(chars)) {
            for (int i = 0; i < count; i++) {
                invalid += chars[i] == 0 ? 1 : 0;
                valid += chars[i] > Byte.MAX_VALUE ? 1 : 0;
            }
        }
        return invalid > valid * MIN_INVALID_PER_VALID ? WINDOWS : StandardCharsets.UTF_8;
    }

    void skipLines(long lines) throws IOException {
        long left = lines;
        while (left > 0) {
            int c = reader.read();
            if (c == '\r') {
                skipIf('\n');
            }
            left -= c < 0 ? left : c == '\r' || c == '\n' ? 1 : 0;
        }
    }

    private void skipIf(char unwanted) throws IOException {
        reader.mark(1);
        if (reader.read() != unwanted) {
            reader.reset();
        }
    }

    CliException noText(long line) {
        return new CliException("line " + line + " has a NUL or bytes that are no text in " + charset
                + "; correct it, or name the character set with --encoding");
    }
}
