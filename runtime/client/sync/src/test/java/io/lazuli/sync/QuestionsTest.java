package io.lazuli.sync;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.kernel.files.DurableFiles;
import io.lazuli.sync.Question.Answer;
import io.lazuli.sync.Question.Kind;
import io.lazuli.testsupport.Needs;
import io.lazuli.testsupport.Prerequisite;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What stops a folder, and what the answers do. */
class QuestionsTest extends TwoDevices {

    private static final String COPY_OF_A = "a (conflict, ca978112)";

    @Test
    void manyDeletionsWaitForAnAnswerOnEachDevice() throws Exception {
        shareMany();
        DurableFiles.deleteTree(desk.root.resolve("many"));
        assertEquals("Many files are gone from the folder, such as many/a. Sync would delete 3 in the container too.",
                assertAsks(Kind.MANY_DELETIONS, desk.once()).text());
        desk.deletionLimit = Integer.MAX_VALUE;
        assertAsks(Kind.MANY_DELETIONS, desk.once());
        assertAsks(Kind.MANY_DELETIONS, FolderSync.status(desk.root).orElseThrow());
        assertEquals(6, cloud.texts().size());

        FolderSync.answer(desk.root, Answer.DELETE);
        desk.settle();
        assertEquals(Set.of("x", "y", "z"), cloud.texts().keySet());
        assertAsks(Kind.MANY_DELETIONS, laptop.once());
        FolderSync.answer(laptop.root, Answer.MERGE);
        assertEquals(6, laptop.settle().texts().size());
        assertEquals(6, desk.settle().texts().size());
        assertThrows(IOException.class, () -> FolderSync.answer(desk.root, Answer.MERGE));
    }

    @Test
    void theQuestionGoesWhenTheFilesAreBack() throws Exception {
        shareMany();
        Path away = Files.move(desk.root.resolve("many"), dir.resolve("away"));
        assertAsks(Kind.MANY_DELETIONS, desk.once());
        Files.move(away, desk.root.resolve("many"));
        assertEquals(List.of(), desk.settle().requests("delete"));
    }

    @Test
    void deletionsThatTrickleInAddUp() throws Exception {
        shareMany();
        try (Device.Watching run = desk.watch()) {
            for (String name : List.of("many/a", "many/b")) {
                Files.delete(desk.root.resolve(name));
                desk.await(SyncEvent.Kind.DELETED_REMOTE, name);
            }
            Files.delete(desk.root.resolve("many/c"));
            assertAsks(Kind.MANY_DELETIONS, run.status());
        }
        assertTrue(cloud.texts().containsKey("many/c"));
    }

    @Test
    void aFolderThatIsNotMountedStopsAndIsNotFilled() throws Exception {
        share("a");
        try (Device.Watching run = desk.watch()) {
            desk.await(SyncEvent.Kind.IDLE, "");
            Files.move(desk.root, dir.resolve("unmounted"));
            Files.createDirectory(desk.root);
            cloud.put("b", "b");
            assertAsks(Kind.FOLDER_MISSING, run.status());
        }
        desk.syncedBefore = true;
        assertAsks(Kind.FOLDER_MISSING, desk.once());
        assertTrue(LocalFolder.isEmpty(desk.root));
        FolderSync.answer(desk.root, Answer.MERGE);
        assertEquals(Map.of("a", "a", "b", "b"), desk.settle().texts());
    }

    @Test
    void anotherHistoryIsMergedAfterTheAnswer() throws Exception {
        share("a");
        int before = cloud.position();
        desk.write("a", "new").write("b", "b").settle();
        cloud.rollBack(before);
        assertAsks(Kind.OTHER_HISTORY, desk.once());
        assertThrows(IOException.class, () -> FolderSync.answer(desk.root, Answer.DELETE));
        FolderSync.answer(desk.root, Answer.MERGE);
        assertAllBecome(Map.of("a", "new", COPY_OF_A, "a", "b", "b"));
    }

    @Test
    void afterARestoreTheNewerContentKeepsTheNameAndTheOtherIsKeptOnce() throws Exception {
        Device away = restoreBelowThreeDevices();
        for (Device device : List.of(desk, away, laptop)) {
            answerOtherHistory(device, Answer.MERGE);
        }
        assertAllBecome(Map.of("a", "new", COPY_OF_A, "a"));
        assertEquals(desk.texts(), away.settle().texts());

        desk.write("a", "desk's");
        laptop.write("a", "laptop's");
        assertAllBecome(Map.of("a", "desk's", "a (conflict, laptop)", "laptop's", COPY_OF_A, "a"));
    }

    @Test
    void theAnswerRestoredLeavesTheNameToTheContainerAndKeepsTheNewerContentOnce() throws Exception {
        Device away = restoreBelowThreeDevices();
        for (Device device : List.of(desk, away, laptop)) {
            answerOtherHistory(device, Answer.RESTORED);
        }
        assertAllBecome(Map.of("a", "a", "a (conflict, 11507a0e)", "new"));
    }

    /** The third one has not got the content that the container loses. */
    private Device restoreBelowThreeDevices() throws Exception {
        share("a");
        int before = cloud.position();
        cloud.remove("nothing");
        Device away = new Device(dir.resolve("away"), cloud).settle();
        desk.write("a", "new").settle();
        laptop.settle();
        cloud.rollBack(before);
        return away;
    }

    private static void answerOtherHistory(Device device, Answer answer) throws Exception {
        assertAsks(Kind.OTHER_HISTORY, device.once());
        FolderSync.answer(device.root, answer);
        device.settle();
    }

    /** The record of a mount point is what a run leaves that has seen a file system there. */
    @Test
    void aFileSystemThatHasLeftAFolderIsAQuestionUntilItsFilesAreBack() throws Exception {
        share("disk/a", "x", "y", "z");
        Path away = unmount();
        cloud.put("disk/b", "b");
        assertEquals(List.of(Answer.DELETE, Answer.MERGE), assertAsks(Kind.MOUNT_MISSING, desk.once()).answers());
        assertAsks(Kind.MOUNT_MISSING, desk.sync().dryRun());
        assertAsks(Kind.MOUNT_MISSING, desk.once());
        assertTrue(LocalFolder.isEmpty(desk.root.resolve("disk")));
        Files.move(away, desk.root.resolve("disk"), StandardCopyOption.REPLACE_EXISTING);
        assertEquals(Optional.empty(), FolderSync.status(desk.root).orElseThrow().question());
        assertEquals(List.of(), desk.settle().requests("delete"));
    }

    @Test
    void theFilesOfAFileSystemThatIsGoneAreFetchedOrDeletedAsAnswered() throws Exception {
        share("disk/a", "x");
        DurableFiles.deleteTree(unmount());
        assertAsks(Kind.MOUNT_MISSING, desk.once());
        FolderSync.answer(desk.root, Answer.MERGE);
        assertEquals(Set.of("disk/a", "x"), desk.settle().texts().keySet());
        unmount();
        assertAsks(Kind.MOUNT_MISSING, desk.once());
        FolderSync.answer(desk.root, Answer.DELETE);
        assertAllBecome(Map.of("disk/", "", "x", "x"));
    }

    @Test
    @Needs(Prerequisite.MOUNTS)
    void realMountsAreNoticedWhenTheyGoAndWhenTheyHideFiles() throws Exception {
        share("x", "y", "z");
        String elsewhere = Files.createDirectory(dir.resolve("elsewhere")).toString();
        for (List<String> what : List.of(List.of("-t", "tmpfs", "tmpfs"), List.of("--bind", elsewhere))) {
            String name = "my disk " + what.size();
            String point = Files.createDirectory(desk.root.resolve(name)).toString();
            run("mount", what, point);
            try {
                Files.writeString(Path.of(point, "a"), "a");
                desk.settle();
            } finally {
                run("umount", List.of(), point);
            }
            assertAsks(Kind.MOUNT_MISSING, desk.once());
            FolderSync.answer(desk.root, Answer.MERGE);
            desk.settle();
            run("mount", List.of("-t", "tmpfs", "tmpfs"), point);
            try {
                Files.writeString(Path.of(point, "of another disk"), "other");
                assertAsks(Kind.MOUNT_MISSING, desk.once());
            } finally {
                run("umount", List.of(), point);
            }
            assertEquals("a", desk.settle().texts().get(name + "/a"));
            assertEquals("a", cloud.texts().get(name + "/a"));
        }
    }

    private static void run(String program, List<String> options, String path) throws Exception {
        List<String> command = Stream.of(List.of(program), options, List.of(path)).flatMap(List::stream).toList();
        assertEquals(0, new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start().waitFor());
    }

    private Path unmount() throws IOException {
        try (Database database = Database.open(StateFolder.database(desk.root), () -> {})) {
            database.run("insert into mounts values ('disk/')");
            database.commit();
        }
        Path away = Files.move(desk.root.resolve("disk"), dir.resolve("away"));
        Files.createDirectory(desk.root.resolve("disk"));
        return away;
    }

    @Test
    void aWriteThatTheChangesNeverShowMeansAnotherHistory() throws Exception {
        share("a");
        int before = cloud.position();
        desk.write("a", "new").hook = at("after upload", () -> {
            cloud.rollBack(before);
            cloud.remove("a");
        });
        assertAsks(Kind.OTHER_HISTORY, desk.once());
        assertAsks(Kind.OTHER_HISTORY, desk.once());
        FolderSync.answer(desk.root, Answer.MERGE);
        assertAllBecome(Map.of("a", "new"));
    }

    @Test
    void aCopyThatARestoreHasCutShortIsReplacedByItsFileOrReportedUntilItIsDeleted() throws Exception {
        cloud.moves = false;
        share("a", "b");
        for (String name : List.of("a", "b")) {
            int before = cloud.position();
            desk.rename(name, "new " + name).settle();
            cloud.rollBack(before + 1);
            assertEquals(List.of("new " + name), cloud.incompleteCopies());
            if (name.equals("b")) {
                Files.delete(desk.root.resolve("new b"));
            }
            assertAsks(Kind.OTHER_HISTORY, desk.once());
            FolderSync.answer(desk.root, Answer.MERGE);
            assertEquals(name.equals("b") ? List.of("new b") : List.of(), paths(desk.once()));
        }
        cloud.remove("new b");
        assertAllBecome(Map.of("a", "a", "new a", "a", "b", "b"));
    }

    @Test
    void aFolderIsBoundToItsContainer() throws Exception {
        share("a");
        desk.address = "account/other";
        assertAsks(Kind.OTHER_CONTAINER, desk.once());
        assertEquals(List.of(), desk.requests);
        FolderSync.answer(desk.root, Answer.MERGE);
        assertEquals("account/other", desk.once().address());
    }

    @Test
    void anExpiredCursorMeansAListingAndNoQuestion() throws Exception {
        share("a", "b", "c");
        cloud.remove("a");
        cloud.put("b", "new");
        cloud.expireCursors();
        assertEquals(Map.of("b", "new", "c", "c"), desk.settle().texts());
        assertEquals(List.of("b"), desk.requests("download"));
    }

    @Test
    void aSingleRunGivesUpOnACloudThatStaysAway() throws Exception {
        desk.connectTimeout = Duration.ZERO;
        desk.hook = refusing("cursor", "", RemoteException.Reason.UNREACHABLE);
        assertThrows(RemoteException.class, desk::once);
        SyncStatus status = FolderSync.status(desk.root).orElseThrow();
        assertEquals("not this one", status.unreachable().orElseThrow());
        assertFalse(status.running());
    }

    private void shareMany() throws Exception {
        share("many/a", "many/b", "many/c", "x", "y", "z");
        desk.deletionLimit = 2;
        laptop.deletionLimit = 2;
    }

    private static Question assertAsks(Kind kind, SyncStatus status) {
        assertEquals(kind, status.question().orElseThrow().kind());
        return status.question().get();
    }
}
