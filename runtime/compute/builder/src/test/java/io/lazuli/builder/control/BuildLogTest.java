package io.lazuli.builder.control;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.api.build.BuildApi;
import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.store.StoreUnavailableException;
import io.lazuli.testsupport.TestSeed;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class BuildLogTest {

    private final CatalogFixture cloud = new CatalogFixture();
    private final BuildRecord build = cloud.run("red", "shop", "one");
    private final BuildLogStore writer = new BuildLogStore(cloud.store(), "one");
    private final BuildLogStore reader = new BuildLogStore(cloud.store(), "other");
    private final BuildLogBuffer log = new BuildLogBuffer(segments -> writer.append(build.id(), segments));
    private final StringBuilder followed = new StringBuilder();
    private long offset;

    @Test
    void aFollowerGetsEachLineOnceWhateverCommitFails() {
        Random random = new Random(TestSeed.get());
        StringBuilder written = new StringBuilder();
        for (int number = 0; number < 200; number++) {
            String line = number + "ä✓".repeat(random.nextInt(1_000));
            log.accept(line);
            written.append(line).append('\n');
            switch (random.nextInt(10)) {
                case 0 -> log.flush();
                case 1 -> follow();
                case 2 -> {
                    cloud.store().failCommitAfter(0, random.nextBoolean());
                    assertThrows(StoreUnavailableException.class, log::flush);
                }
                default -> { }
            }
        }
        log.flush();

        assertFalse(follow());
        assertEquals(written.toString(), followed.toString());
        assertEquals("\n", reader.read(build, offset - 1).text());
        assertEquals("", reader.read(build, Long.MAX_VALUE).text());
    }

    @Test
    void aLongLogKeepsItsEndAndSaysSo() {
        log.accept("first");
        log.flush();
        IntStream.range(0, 3_000).forEach(any -> log.accept("x".repeat(1_000)));
        log.accept("last");
        log.flush();

        assertTrue(follow());
        assertTrue(followed.toString().endsWith("x\nlast\n"));
        assertEquals(BuildLogStore.KEPT_BYTES, followed.length(), 64 << 10);
    }

    @Test
    void anotherNodeDeletesALogAndItsWriterGoesOn() {
        log.accept("first");
        log.flush();
        PartitionId partition = reader.list().get(build.id());
        reader.delete(build.id(), partition);
        assertEquals(0, cloud.store().rowCount(partition));

        log.accept("late");
        log.flush();
        assertEquals(Set.of(build.id()), reader.list().keySet());
    }

    /** Returns whether a part was skipped. */
    private boolean follow() {
        BuildApi.Log page = reader.read(build, offset);
        followed.append(page.text());
        offset = page.nextOffset();
        return (page.more() && follow()) || page.skipped();
    }
}
