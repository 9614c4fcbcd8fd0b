package io.lazuli.systemtest.access;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipInputStream;

/** Searches for an ASCII text in its usual encodings, also within zip archives and gzip members at any place of a file. */
public final class Traces {

    private static final String GZIP_MARK = new String(new byte[] {0x1F, (byte) 0x8B, 8}, ISO_8859_1);

    private final List<String> forms = new ArrayList<>();

    public Traces(String text) {
        byte[] bytes = text.getBytes(UTF_8);
        forms.addAll(List.of(text, new String(text.getBytes(UTF_16LE), ISO_8859_1), HexFormat.of().formatHex(bytes)));
        for (int shift = 0; shift < 3; shift++) {
            String encoded = Base64.getEncoder().encodeToString(text.substring(shift).getBytes(UTF_8));
            forms.add(encoded.substring(0, encoded.length() - 4));
        }
    }

    /** The files below the path that have the text. */
    public List<Path> in(Path root) {
        String[] names = root.toFile().list();
        if (names != null) {
            return Stream.of(names).flatMap(name -> in(root.resolve(name)).stream()).toList();
        }
        try {
            return Files.isRegularFile(root) && areIn(Files.readAllBytes(root)) ? List.of(root) : List.of();
        } catch (NoSuchFileException deleted) {
            return List.of();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    boolean areIn(String text) {
        return forms.stream().anyMatch(text::contains);
    }

    private boolean areIn(byte[] bytes) throws IOException {
        String text = new String(bytes, ISO_8859_1);
        boolean found = areIn(text);
        for (int at = text.indexOf(GZIP_MARK); at >= 0 && !found; at = text.indexOf(GZIP_MARK, at + 1)) {
            found = areIn(expanded(new ByteArrayInputStream(bytes, at, bytes.length - at)));
        }
        try (ZipInputStream zip = new ZipInputStream(new ByteArrayInputStream(bytes))) {
            while (!found && zip.getNextEntry() != null) {
                found = areIn(zip.readAllBytes());
            }
        }
        return found;
    }

    /** As far as it is gzip: the mark may be chance. */
    private static byte[] expanded(InputStream packed) {
        ByteArrayOutputStream plain = new ByteArrayOutputStream();
        try (InputStream in = new GZIPInputStream(packed)) {
            in.transferTo(plain);
        } catch (IOException noGzip) {
            return plain.toByteArray();
        }
        return plain.toByteArray();
    }
}
