package io.lazuli.sync;

import static io.lazuli.sync.SyncEvent.Kind.DELETED_REMOTE;
import static io.lazuli.sync.SyncEvent.Kind.IDLE;
import static io.lazuli.sync.SyncEvent.Kind.RENAMED;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.sync.RemoteException.Reason;
import io.lazuli.testsupport.Needs;
import io.lazuli.testsupport.Prerequisite;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A rename is a move in the cloud only if it is sure, and other devices follow it. */
@Needs(Prerequisite.BIRTH_TIMES)
class RenamesTest extends TwoDevices {

    @Test
    void aRenameIsAMoveAndOtherDevicesDownloadNothing() throws Exception {
        desk.deletionLimit = 1;
        laptop.deletionLimit = 1;
        desk.write("old/large", LARGE).write("old/empty", "");
        share("old/a", "b");
        desk.rename("old", "new").rename("b", "new/c").settle();
        assertEquals(List.of("b", "old/a", "old/empty", "old/large"), desk.requests("moved"));
        assertEquals(List.of(), desk.requests("delete"));
        desk.rename("new/c", "d").settle();
        laptop.events.clear();
        laptop.sync().dryRun();
        assertEquals(List.of(RENAMED), laptop.events.stream().map(SyncEvent::kind).distinct().toList());
        assertEquals(List.of(), laptop.settle().requests("download"));
        assertEquals(Map.of("new/a", "old/a", "new/empty", "", "new/large", LARGE, "d", "b"), laptop.texts());
        assertEquals(List.of("d"), laptop.rename("d", "e").settle().requests("moved"));
    }

    @Test
    void aDeviceThatWatchesWaitsForTheDeletionOfAMove() throws Exception {
        share("a");
        laptop.requests.clear();
        try (Device.Watching run = laptop.watch()) {
            laptop.await(IDLE, "");
            desk.rename("a", "b").settle();
            assertEquals("a", laptop.await(RENAMED, "b").detail());
            laptop.await(IDLE, "");
            assertFalse(run.end().isDone());
        }
        assertEquals(List.of(), laptop.requests("download"));
    }

    /** On ext4 the second copy also gets the inode of the first. */
    @Test
    void anotherCopyOfATemplateIsNoMove() throws Exception {
        Path template = Files.writeString(dir.resolve("template"), "contract");
        Files.copy(template, desk.root.resolve("meier"), StandardCopyOption.COPY_ATTRIBUTES);
        share();
        Files.delete(desk.root.resolve("meier"));
        Files.copy(template, desk.root.resolve("schulz"), StandardCopyOption.COPY_ATTRIBUTES);
        assertEquals(List.of(), desk.settle().requests("move"));
        assertAllBecome(Map.of("schulz", "contract"));
    }

    @Test
    void anotherHardLinkToATemplateIsNoMove() throws Exception {
        Path template = Files.writeString(dir.resolve("template"), "contract");
        Files.createLink(desk.root.resolve("meier"), template);
        share();
        Files.delete(desk.root.resolve("meier"));
        Files.createLink(desk.root.resolve("schulz"), template);
        assertEquals(List.of(), desk.settle().requests("move"));
        assertAllBecome(Map.of("schulz", "contract"));
    }

    @Test
    void aTwinThatTakesTheNameOfADeletedFileIsNoMove() throws Exception {
        share("contract");
        desk.write("Contract", "unrelated").once();
        Files.delete(desk.root.resolve("contract"));
        cloud.put("contract", "contract");
        assertEquals(List.of(), desk.settle().requests("move"));
        assertAllBecome(Map.of("Contract", "unrelated"));
    }

    @Test
    void aFileWithoutABirthTimeIsCopiedAndDeleted() throws Exception {
        desk = new Device(CaseBlindDisk.of(desk.root), cloud);
        share("a");
        assertEquals(List.of(), desk.rename("a", "b").settle().requests("move"));
        assertEquals(List.of("b"), desk.requests("copy"));
        assertAllBecome(Map.of("b", "a"));
    }

    @Test
    void aSaveByRenameIsNoMoveWhereverItPauses() throws Exception {
        share("plan.xlsx");
        List<String> names = List.of("34429E5E.tmp", "34429E5E", "~WRL0001.tmp", "lu123abc.tmp", "plan.bak", "plan.xlsx.Xy12ab");
        for (String away : names) {
            for (boolean pauses : List.of(false, true)) {
                desk.write("A1B2C3D4", away + pauses);
                for (List<String> step : List.of(List.of("plan.xlsx", away), List.of("A1B2C3D4", "plan.xlsx"))) {
                    desk.rename(step.getFirst(), step.getLast());
                    assertEquals(List.of(), pauses ? desk.settle().requests("move") : List.of(), away);
                }
                Files.delete(desk.root.resolve(away));
                assertEquals(List.of(), desk.settle().requests("move"), away);
                assertEquals(Map.of("plan.xlsx", away + pauses), cloud.texts());
            }
        }
    }

    @Test
    void aFileThatMakesRoomForAnotherIsNoMove() throws Exception {
        share("plan");
        assertEquals(List.of(), desk.rename("plan", "last plan").write("plan", "new").settle().requests("move"));
        assertAllBecome(Map.of("plan", "new", "last plan", "plan"));
    }

    @Test
    void ordinaryRenamesAreNotTakenForSaves() {
        assertFalse(TemporaryNames.mayBeSave("notes", "notes.txt"));
        assertFalse(TemporaryNames.mayBeSave("plan.odt", "2027/plan.odt"));
        assertFalse(TemporaryNames.mayBeSave("plan.odt", "old plan.odt"));
        assertTrue(TemporaryNames.mayBeSave("plan.odt", "plan.odt.sb-1a2b3c4d-Xy12ab/plan.odt"));
    }

    @Test
    void anEditFollowsAMoveAndAMoveDoesNotTakeAnEditAway() throws Exception {
        share("a", "b");
        laptop.write("b", "edited b").settle().write("a", "edited a");
        desk.rename("a", "x").rename("b", "y");
        assertAllBecome(Map.of("x", "edited a", "b", "edited b", "y", "b"));
    }

    @Test
    void aMoveThatBreaksOffOrLosesItsAnswerEndsAsARename() throws Exception {
        share("moved", "after moved");
        for (String request : List.of("moved", "after moved")) {
            desk.rename(request, request + " away").hook = refusing(request, request, Reason.UNREACHABLE);
            assertEquals(List.of(), desk.settle().requests("upload"));
        }
        assertAllBecome(Map.of("moved away", "moved", "after moved away", "after moved"));
    }

    @Test
    void aReleasedStateKeepsItsBasesAndLearnsTheBirthTimes() throws Exception {
        share("a", "Ma\u00dfe");
        try (Database database = Database.open(StateFolder.database(desk.root), () -> {})) {
            List.of("drop table mounts", "drop index entries_by_birth", "drop index entries_by_source",
                    "drop index agenda_by_fold", "drop index agenda_by_time",
                    "update entries set fold = 'masse' where name <> 'a'",
                    "delete from facts where key like 'HAS%'", "pragma user_version = 1").forEach(database::run);
            List.of("entries drop born", "entries drop created", "entries drop source", "entries drop remote_sha256",
                    "agenda drop fold", "agenda drop modified", "agenda drop created")
                    .forEach(change -> database.run("alter table " + change));
            database.commit();
        }
        assertEquals(2, FolderSync.status(desk.root).orElseThrow().files());
        assertEquals(List.of("MA\u00dfE"), paths(desk.write("MA\u00dfE", "twin").once()));
        assertEquals(List.of(), desk.requests("download"));
        try (Device.Watching run = desk.watch()) {
            desk.await(IDLE, "");
            desk.rename("a", "b").await(DELETED_REMOTE, "a");
            assertFalse(run.end().isDone());
        }
        assertEquals(List.of("a"), desk.requests("moved"));
        assertEquals(Set.of("b", "Ma\u00dfe"), cloud.texts().keySet());
    }
}
