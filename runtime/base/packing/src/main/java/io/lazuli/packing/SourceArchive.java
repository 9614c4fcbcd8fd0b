package io.lazuli.packing;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.zip.ZipFile;

/** What a build gets, as {@link SourceFolder} writes it. It has the form of a {@link PackedZip}, and needs no roles. */
public final class SourceArchive implements Closeable {

    private final ZipFile zip;
    private final Tree tree;

    private SourceArchive(ZipFile zip, Tree tree) {
        this.zip = zip;
        this.tree = tree;
    }

    /** Checks names, links and sizes, because anybody can send such a file. Blocks. */
    public static SourceArchive open(Path file) throws IOException, PackingException {
        ZipFile zip = ZipReader.open(file).orElseThrow(SourceArchive::refusal);
        try (zip) {
            if (!PackedZip.isPacked(zip)) {
                throw refusal();
            }
        }
        return read(new ZipFile(file.toFile()), file);
    }

    private static SourceArchive read(ZipFile zip, Path file) throws IOException, PackingException {
        try {
            return new SourceArchive(zip, PackedZip.read(zip, file));
        } catch (IOException | PackingException | RuntimeException e) {
            zip.close();
            throw e;
        }
    }

    private static PackingException refusal() {
        return new PackingException("this is no source of a build; send one with 'lazuli deploy --build'");
    }

    /** Its files can be read until the archive is closed. */
    public Tree tree() {
        return tree;
    }

    @Override
    public void close() throws IOException {
        zip.close();
    }
}
