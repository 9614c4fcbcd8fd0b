package io.lazuli.sync;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.kernel.files.DurableFiles;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** No work is lost when both sides change, when the user overtakes a step, or when a run dies. */
class ConflictsTest extends TwoDevices {

    private static final class Crash extends Error {}

    @Test
    void twoChangesKeepBothAndAChangeBeatsADeletion() throws Exception {
        share("report.odt", "a", "b");
        Files.delete(desk.write("report.odt", "desk's").write("a", "changed").root.resolve("b"));
        Files.delete(laptop.write("report.odt", "laptop's").write("b", "changed").root.resolve("a"));
        assertAllBecome(Map.of("report.odt", "desk's", "report (conflict, laptop).odt", "laptop's",
                "a", "changed", "b", "changed"));
    }

    @Test
    void aNewTimeIsNoChangeThatConflicts() throws Exception {
        share("a", "b");
        Files.setLastModifiedTime(desk.write("b", "new").root.resolve("a"), FileTime.fromMillis(1000));
        Files.setLastModifiedTime(laptop.write("a", "new").root.resolve("b"), FileTime.fromMillis(1000));
        assertAllBecome(Map.of("a", "new", "b", "new"));
    }

    @Test
    void aFirstRunMerges() throws Exception {
        desk.write("same", "1").write("other", "2").write("desk", "3");
        laptop.write("same", "1").write("other", "4").write("laptop", "5");
        assertAllBecome(Map.of("same", "1", "other", "2", "other (conflict, laptop)", "4", "desk", "3", "laptop", "5"));
    }

    @Test
    void aDamagedStateMeansAFirstRun() throws Exception {
        share("a", "b");
        Files.delete(desk.root.resolve("a"));
        Files.writeString(StateFolder.database(desk.root), "rubbish".repeat(1000));
        assertAllBecome(Map.of("a", "a", "b", "b"));
    }

    @Test
    void aChangeThatKeepsLengthAndTimeIsFound() throws Exception {
        share("a");
        sneak(desk.root.resolve("a"), "b");
        assertAllBecome(Map.of("a", "b"));
    }

    @Test
    void aFolderKeepsItsNameAgainstAFile() throws Exception {
        desk.write("x", "file").write("y/z", "inner");
        laptop.write("x/z", "inner").write("y", "file");
        assertAllBecome(Map.of("x/z", "inner", "y/z", "inner", "x (conflict, laptop)", "file", "y (conflict, laptop)", "file"));
    }

    @Test
    void aFileBecomesAFolderAndAFolderAFileWithoutAConflict() throws Exception {
        share("x", "y/z");
        DurableFiles.deleteTree(desk.root.resolve("x"));
        DurableFiles.deleteTree(desk.root.resolve("y"));
        desk.write("x/z", "1").write("y", "2");
        assertAllBecome(Map.of("x/z", "1", "y", "2"));
    }

    @Test
    void aFileThatChangesWhileItIsReadIsNotCommitted() throws Exception {
        desk.write("a", "half").hook = at("read", () -> sneak(desk.root.resolve("a"), "full"));
        assertEquals(List.of("a"), desk.settle().requests("upload"));
        assertEquals(Map.of("a", "full"), cloud.texts());
    }

    @Test
    void aSingleRunGivesUpOnAFileThatAlwaysChanges() throws Exception {
        desk.write("a", "0").write("b", "b").hook = (request, name) -> {
            if (request.equals("read") && name.equals("a")) {
                take(() -> sneak(desk.root.resolve("a"), "a" + desk.requests.size()));
            }
        };
        assertEquals(List.of("a"), paths(desk.once()));
        assertEquals(Map.of("b", "b"), cloud.texts());
    }

    @Test
    void aFileThatAppearsDuringItsDownloadIsKept() throws Exception {
        cloud.put("a", "theirs");
        desk.hook = at("written", () -> desk.write("a", "mine"));
        assertAllBecome(Map.of("a", "theirs", "a (conflict, desk)", "mine"));
    }

    @Test
    void aWriteBeforeAnyStepOfAReplacementOrDeletionIsKept() throws Exception {
        for (int step = 0; step < 10; step++) {
            String name = "file" + step;
            cloud.put(name, "before");
            desk.settle();
            if (step % 2 == 0) {
                cloud.put(name, "theirs");
            } else {
                cloud.remove(name);
            }
            AtomicInteger left = new AtomicInteger(step / 2);
            String mine = "mine-" + step;
            desk.beforeStep = () -> {
                if (left.getAndDecrement() == 0) {
                    take(() -> sneak(desk.root.resolve(name), mine));
                }
            };
            desk.settle();
            desk.beforeStep = () -> {};
            desk.settle();
            assertEquals(left.get() < 0, cloud.texts().containsValue(mine), mine);
        }
    }

    @Test
    void whatAProgramWritesIntoAReplacedFileThatItHasOpenIsKept() throws Exception {
        share("log");
        try (OutputStream open = Files.newOutputStream(desk.root.resolve("log"), StandardOpenOption.APPEND)) {
            cloud.put("log", "theirs");
            desk.settle().settle();
            open.write(" and more".getBytes(UTF_8));
        }
        assertAllBecome(Map.of("log", "theirs", "log (conflict, desk)", "log and more"));
        assertTrue(LocalFolder.isEmpty(desk.root.resolve(StateFolder.NAME).resolve("aside")));
    }

    @Test
    void aCrashBetweenAnUploadAndItsRecordIsNoConflict() throws Exception {
        share("a");
        desk.write("a", "new").hook = at("after upload", () -> {
            throw new Crash();
        });
        assertThrows(Crash.class, desk::once);
        assertAllBecome(Map.of("a", "new"));
    }

    @Test
    void aFileThatIsPutBackAfterACrashOutlivesItsUnrecordedDeletion() throws Exception {
        share("docs/a", "b");
        Path trash = Files.move(desk.root.resolve("docs"), dir.resolve("trash"));
        desk.hook = at("after delete", () -> {
            throw new Crash();
        });
        assertThrows(Crash.class, desk::once);
        Files.move(trash, desk.root.resolve("docs"));
        assertAllBecome(Map.of("docs/a", "docs/a", "b", "b"));
    }

    @Test
    void aFileThatIsPutBackOutlivesADeletionWhoseAnswerIsLost() throws Exception {
        share("docs/a", "b");
        Path trash = Files.move(desk.root.resolve("docs"), dir.resolve("trash"));
        desk.hook = (request, name) -> {
            if (request.equals("after delete") && Files.exists(trash)) {
                take(() -> Files.move(trash, desk.root.resolve("docs")));
                throw new RemoteException(RemoteException.Reason.UNREACHABLE, "no answer");
            }
        };
        assertAllBecome(Map.of("docs/a", "docs/a", "b", "b"));
    }

    @Test
    void aNewFileAfterARefusedDeletionIsNoConflict() throws Exception {
        share("a", "b");
        Files.delete(desk.root.resolve("a"));
        desk.hook = refusing("delete", "a", RemoteException.Reason.LEASED);
        desk.once();
        desk.write("a", "!");
        assertAllBecome(Map.of("a", "!", "b", "b"));
    }

    @Test
    void aCrashBeforeAnyStepOfAConflictLosesNeitherSide() throws Exception {
        for (int step = 0; step < 8; step++) {
            String name = "file" + step;
            cloud.put(name, "theirs " + step);
            AtomicInteger left = new AtomicInteger(step);
            desk.write(name, "mine " + step).beforeStep = () -> {
                if (left.getAndDecrement() <= 0) {
                    throw new Crash();
                }
            };
            assertThrows(Crash.class, desk::once);
            desk.beforeStep = () -> {};
            assertEquals(desk.settle().texts(), cloud.texts());
            assertTrue(cloud.texts().values().containsAll(Set.of("mine " + step, "theirs " + step)), name);
        }
    }

    @Test
    void aBlobThatHasGoneUnrecordedIsSentAgain() throws Exception {
        share("a");
        cloud.removeUnrecorded("a");
        desk.write("a", "new").settle();
        assertEquals(Map.of("a", "new"), cloud.texts());
    }

    /** Leaves the time as it was, if there is a file. */
    private static void sneak(Path file, String text) throws Exception {
        FileTime time = Files.exists(file) ? Files.getLastModifiedTime(file) : FileTime.fromMillis(0);
        Files.setLastModifiedTime(Files.writeString(file, text), time);
    }
}
