package io.lazuli.volume.keeper;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.UncheckedIOException;
import java.nio.file.FileSystemException;
import org.junit.jupiter.api.Test;

class RetriesTest {

    @Test
    void aProblemNamesNoFile() {
        assertEquals("cannot open",
                Retries.describe(new UncheckedIOException(new FileSystemException("a", null, "cannot open"))));
    }
}
