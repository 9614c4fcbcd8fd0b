package io.lazuli.samples.teamsite.documents;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ByteRangeTest {

    @Test
    void aRangeEndsWithTheFile() {
        assertEquals(Optional.of(new ByteRange(2, 3)), ByteRange.of("bytes=2-4", 10));
        assertEquals(Optional.of(new ByteRange(2, 8)), ByteRange.of("bytes=2-", 10));
        assertEquals(Optional.of(new ByteRange(2, 8)), ByteRange.of("bytes=2-999", 10));
        assertEquals(Optional.of(new ByteRange(7, 3)), ByteRange.of("bytes=-3", 10));
        assertEquals(Optional.of(new ByteRange(0, 10)), ByteRange.of("bytes=-30", 10));
        assertEquals(0, ByteRange.of("bytes=10-", 10).orElseThrow().length());
        assertEquals(0, ByteRange.of("bytes=0-", 0).orElseThrow().length());
    }

    @Test
    void allElseGetsTheWholeFile() {
        Stream.of("bytes=4-2", "bytes=0-1,3-4", "lines=1-2", "bytes=-", "bytes=99999999999999999999-")
                .forEach(header -> assertEquals(Optional.empty(), ByteRange.of(header, 10), header));
    }
}
