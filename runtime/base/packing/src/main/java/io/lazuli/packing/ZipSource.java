package io.lazuli.packing;

import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/** The bytes of a zip file, on this machine or in the cloud's storage. Its methods block. */
public interface ZipSource {

    long lengthBytes() throws IOException;

    InputStream openAt(long offset) throws IOException;

    /** A file of this machine. */
    record Local(Path file) implements ZipSource {

        @Override
        public long lengthBytes() throws IOException {
            return Files.size(file);
        }

        @Override
        public InputStream openAt(long offset) throws IOException {
            InputStream in = new FileInputStream(file.toFile());
            try {
                in.skipNBytes(offset);
                return in;
            } catch (IOException e) {
                in.close();
                throw e;
            }
        }
    }
}
