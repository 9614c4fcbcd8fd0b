package io.lazuli.sync.remote;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.sync.remote.Versions.History;
import io.lazuli.sync.remote.Versions.Version;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Which version a file had at a time. */
class VersionsTest {

    private static final Instant SECOND = Instant.parse("2030-01-31T14:00:00Z");

    @Test
    void aFileThatWasEditedAndMovedWithinOneSecondHadItsEarlierContents() {
        Version first = former(100, 300);
        Version second = former(300, 500);
        Version moved = new Version("done.md", "", true, "c", 1, SECOND, SECOND, Optional.empty(), true);
        History history = new History("done.md", List.of(first, second, moved));

        assertEquals(Optional.of(first), history.at(SECOND.plusMillis(299)));
        assertEquals(Optional.of(second), history.at(SECOND.plusMillis(300)));
        assertEquals(Optional.of(moved), history.at(SECOND.plusMillis(500)));
    }

    private static Version former(int writtenMillis, int replacedMillis) {
        Instant written = SECOND.plusMillis(writtenMillis);
        return new Version("draft.txt", written.toString(), false, "e" + writtenMillis, 1, written, SECOND,
                Optional.of(SECOND.plusMillis(replacedMillis)), true);
    }
}
