package io.lazuli.sync;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.kernel.files.DurableFiles;
import io.lazuli.sync.RemoteException.Reason;
import io.lazuli.testsupport.LongForm;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** What travels, and what is left alone. */
class FilesTest extends TwoDevices {

    @Test
    void filesEmptyFoldersTimesAndTheExecutableBitArrive() throws Exception {
        FileTime time = FileTime.from(Instant.parse("2001-02-03T04:05:06.789Z"));
        Path script = desk.write("bin/run", "go").write("none", "").root.resolve("bin/run");
        Files.setPosixFilePermissions(Files.setLastModifiedTime(script, time), PosixFilePermissions.fromString("rwxr-xr-x"));
        Files.createDirectories(desk.root.resolve("empty/too"));
        assertAllBecome(Map.of("bin/run", "go", "none", "", "empty/too/", ""));
        assertEquals(time, Files.getLastModifiedTime(laptop.root.resolve("bin/run")));
        assertTrue(Files.isExecutable(laptop.root.resolve("bin/run")));
        assertEquals(Set.of("changes ", "after changes ", "versions ", "after versions "), Set.copyOf(desk.requests));

        Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rw-r--r--"));
        assertEquals(List.of(), desk.settle().requests("upload"));
        assertFalse(Files.isExecutable(laptop.settle().root.resolve("bin/run")));
    }

    @Test
    void aTimeBefore1970ArrivesToTheSecond() throws Exception {
        cloud.put("moon", "landed");
        Remote remote = cloud.remote("", (request, name) -> {});
        remote.setAttributes("moon", remote.stat("moon").orElseThrow().etag(),
                new Remote.Attributes(Instant.parse("1969-07-20T20:17:40.123Z"), false));
        assertEquals("1969-07-20T20:17:40Z", Files.getLastModifiedTime(desk.settle().root.resolve("moon")).toString());
    }

    @Test
    void unansweredRequestsDoNotMakeALostRaceAProblem() throws Exception {
        desk.write("a", "a").hook = (request, name) -> {
            int tries = desk.requests("upload").size();
            if (request.equals("upload") && tries <= 6) {
                throw new RemoteException(tries < 6 ? Reason.UNREACHABLE : Reason.CHANGED, "not now");
            }
        };
        assertAllBecome(Map.of("a", "a"));
    }

    @Test
    void aReplacedFileStaysPrivate() throws Exception {
        share("secret");
        Path file = Files.setPosixFilePermissions(laptop.root.resolve("secret"), PosixFilePermissions.fromString("rw-------"));
        desk.write("secret", "new");
        assertAllBecome(Map.of("secret", "new"));
        assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
    }

    @Test
    void aDeletedFolderGoesAndAnEmptiedOneStays() throws Exception {
        share("gone/deep/a", "emptied/b");
        DurableFiles.deleteTree(desk.root.resolve("gone"));
        Files.delete(desk.root.resolve("emptied/b"));
        assertAllBecome(Map.of("emptied/", ""));
    }

    @Test
    void aMarkerWithoutASlashIsAFolderAndThatOfThePrefixIsNothing() throws Exception {
        share();
        cloud.put("photos", Remote.Kind.FOLDER);
        cloud.put("", Remote.Kind.FOLDER);
        assertAllBecome(Map.of("photos/", ""));
        assertEquals(Set.of("", "photos"), cloud.texts().keySet());
        Files.delete(desk.root.resolve("photos"));
        assertAllBecome(Map.of());
    }

    @Test
    void aRenamedFolderUploadsNothingAndRaisesNoQuestion() throws Exception {
        desk.deletionLimit = 1;
        laptop.deletionLimit = 1;
        desk.write("old/large", LARGE);
        share("old/a", "old/b");
        cloud.moves = false;
        Files.move(desk.root.resolve("old"), desk.root.resolve("new"));
        assertEquals(List.of(), desk.settle().requests("upload"));
        assertTrue(desk.requests.indexOf("after copy new/large") < desk.requests.indexOf("delete old/large"));
        assertEquals(List.of("new/large"), laptop.settle().requests("reuse"));
        assertEquals(Set.of("new/a", "new/b", "new/large"), laptop.texts().keySet());
    }

    @Test
    void theOldNameStaysWhileTheNewOneIsRefused() throws Exception {
        share("old");
        Files.move(desk.root.resolve("old"), desk.root.resolve("new"));
        desk.hook = (request, name) -> refusing(request, "new", Reason.REFUSED).at(request, name);
        assertEquals(List.of("new"), paths(desk.once()));
        assertEquals(Set.of("old"), cloud.texts().keySet());
        cloud.moves = false;
        desk.hook = (request, name) -> {
            if (request.equals("copy")) {
                cloud.put(name, Remote.Kind.INCOMPLETE);
                throw new RemoteException(Reason.REFUSED, "the copy has failed");
            }
        };
        assertAllBecome(Map.of("new", "old"));
    }

    @Test
    void anIncompleteCopyIsNeitherDownloadedNorADeletion() throws Exception {
        share("a");
        cloud.put("a", Remote.Kind.INCOMPLETE);
        cloud.put("b", Remote.Kind.INCOMPLETE);
        assertEquals(List.of("a", "b"), paths(desk.once()));
        assertEquals(Map.of("a", "a"), desk.texts());
        cloud.put("a", "copied");
        cloud.remove("b");
        assertAllBecome(Map.of("a", "copied"));
    }

    @Test
    void namesThatLeadElsewhereAreReportedAndNothingIsWritten() throws Exception {
        Path outside = Files.createDirectory(dir.resolve("outside"));
        Files.createSymbolicLink(desk.root.resolve("link"), outside);
        List<String> names = List.of("../outside/x", ".Lazuli-Sync/x", ".lazuli-sync/state.db", outside + "/x", "a/./b", "a//b",
                "full/", "link/x", "n".repeat(256), "nul\0");
        names.forEach(name -> cloud.put(name, "text"));
        cloud.put("good", "text");
        assertEquals(names.size() + 1, desk.once().problemCount());
        assertEquals(Map.of("good", "text"), desk.texts());
        assertTrue(LocalFolder.isEmpty(outside));
        assertEquals(names.size() + 1, cloud.texts().size());
    }

    @Test
    void whatALinkHasReplacedIsNotDeletedAndTheLinkIsNotFollowed() throws Exception {
        share("folder/a", "file");
        Files.createSymbolicLink(desk.root.resolve("folder"), Files.move(desk.root.resolve("folder"), dir.resolve("folder")));
        Files.createSymbolicLink(desk.root.resolve("file"), Files.move(desk.root.resolve("file"), dir.resolve("file")));
        Files.writeString(dir.resolve("folder/b"), "outside");
        assertEquals(List.of("file", "folder", "folder/a"), paths(desk.once()));
        assertEquals(Set.of("file", "folder/a"), cloud.texts().keySet());
    }

    @Test
    void whatCannotBeReadIsReportedAndNotDeleted() throws Exception {
        share("closed/a", "file");
        Path closed = Files.setPosixFilePermissions(desk.root.resolve("closed"), Set.of());
        Files.setPosixFilePermissions(desk.root.resolve("file"), Set.of());
        cloud.remove("file");
        // Root reads everything.
        assertEquals(Files.isReadable(closed) ? List.of() : List.of("closed/", "closed/a", "file"), paths(desk.once()));
        assertEquals(Set.of("closed/a"), cloud.texts().keySet());
        assertEquals(!Files.isReadable(closed), Files.exists(desk.root.resolve("file")));
    }

    @Test
    void unchangedFilesAreCheckedWithoutARequestForAny() throws Exception {
        int count = LongForm.choose(1_200, 100_000);
        desk.settle();
        try (Database database = Database.open(StateFolder.database(desk.root), () -> {})) {
            Records records = new Records(database);
            LocalFolder folder = new LocalFolder(desk.root, FolderTraits.remembered(desk.root, records));
            for (int i = 0; i < count; i++) {
                String name = "folder" + i / 1000 + "/file" + i;
                Files.createDirectories(folder.path(name).getParent());
                FileFingerprint fingerprint = ((Local.File) folder.stat(Files.createFile(folder.path(name)))).fingerprint();
                records.setBase(name, new Base("etag", "hash" + i, fingerprint, fingerprint.attributes(), ""));
                records.setRemote(new Remote.Item(name, Remote.Kind.FILE, "etag", 0));
            }
            database.commit();
        }
        long start = System.nanoTime();
        assertEquals(count, desk.once().files());
        System.out.println(count + " unchanged files: " + (System.nanoTime() - start) / 1_000_000 + " ms");
        assertEquals(Set.of("changes ", "after changes ", "versions ", "after versions "), Set.copyOf(desk.requests));

        Files.delete(desk.root.resolve("folder1/file1199"));
        desk.hook = refusing("delete", "folder1/file1199", Reason.REFUSED);
        assertEquals(List.of("folder1/file1199"), paths(desk.once()));
    }

    @Test
    void aNameThatIsNoUtf8IsReported() throws Exception {
        assertEquals(0, new ProcessBuilder("sh", "-c", "echo x > \"$(printf 'a\\377')\"")
                .directory(desk.root.toFile()).start().waitFor());
        assertEquals(1, desk.once().problemCount());
        assertEquals(Map.of(), cloud.texts());
    }

    @Test
    void aSecondSpellingIsReportedUntilTheFirstIsGone() throws Exception {
        share("Docs/a", "note");
        cloud.put("docs/b", "b");
        desk.write("NOTE", "other");
        assertEquals(List.of("NOTE", "docs/b"), paths(desk.once()));
        assertEquals(Set.of("Docs/a", "docs/b", "note"), cloud.texts().keySet());
        cloud.remove("Docs/a");
        cloud.remove("note");
        assertEquals(Map.of("NOTE", "other", "docs/b", "b"), desk.settle().texts());
    }

    @Test
    void inAFirstRunTheSpellingOfTheContainerWins() throws Exception {
        cloud.put("Case", "1");
        cloud.put("note", "2");
        desk.write("Case", "1").write("case", "other").write("NOTE", "other");
        assertEquals(List.of("NOTE", "case"), paths(desk.once()));
        assertEquals(Set.of("Case", "note"), cloud.texts().keySet());
    }

    @Test
    void ignoredNamesAreNeitherSentNorFetchedNorDeleted() throws Exception {
        share("build/out", "a.log");
        desk.write(Ignores.FILE, "build/\n*.log\n!keep.log\n").write("keep.log", "k").write(".a.swp", "").write("b~", "");
        DurableFiles.deleteTree(desk.root.resolve("build"));
        cloud.remove("a.log");
        cloud.put("b.log", "b");
        assertEquals(Set.of(Ignores.FILE, "a.log", "keep.log", ".a.swp", "b~"), desk.settle().texts().keySet());
        assertEquals(Set.of(Ignores.FILE, "build/out", "b.log", "keep.log"), cloud.texts().keySet());
        Files.delete(desk.root.resolve(Ignores.FILE));
        desk.settle();
        assertEquals(Set.of("build/out", "a.log", "b.log", "keep.log"), cloud.texts().keySet());
    }

    @Test
    void patternsInAnotherEncodingHoldOrStopTheFolder() throws Exception {
        Path patterns = desk.write("private", "p").root.resolve(Ignores.FILE);
        Files.writeString(patterns, "private\r\n", StandardCharsets.UTF_16);
        assertEquals(List.of(Ignores.FILE), desk.settle().requests("upload"));
        Files.writeString(patterns, "priv\u00e9\n", StandardCharsets.ISO_8859_1);
        assertTrue(assertThrows(IOException.class, desk::once).getMessage().endsWith("save it as UTF-8"));
    }

    @Test
    void oneBadFileStopsNoOtherAndIsInTheStatus() throws Exception {
        for (Reason reason : List.of(Reason.LEASED, Reason.REFUSED, Reason.UNREACHABLE)) {
            desk.write("bad", "x").write("good", reason.name()).hook = refusing("upload", "bad", reason);
            desk.once();
            assertEquals(List.of(new SyncStatus.Problem("bad", "not this one")),
                    FolderSync.status(desk.root).orElseThrow().problems());
            assertEquals(Map.of("good", reason.name()), cloud.texts());
        }
    }

    @Test
    void nothingIsWrittenToAContainerThatKeepsNoVersions() throws Exception {
        cloud.put("theirs", "t");
        desk.write("mine", "m").hook = refusing("versions", "", Reason.REFUSED);
        assertEquals(List.of("mine"), paths(desk.once()));
        assertEquals(Set.of("mine", "theirs"), desk.texts().keySet());
    }

    @Test
    void aLargeDownloadGoesOnWhereItBrokeOff() throws Exception {
        cloud.put("large", LARGE);
        desk.hook = (request, name) -> {
            if (request.equals("written") && desk.requests("written").size() == 1) {
                throw new RemoteException(Reason.UNREACHABLE, "broken");
            }
        };
        assertEquals(List.of("large"), desk.settle().requests("resume"));
    }

    @Test
    void upOnlyNeverChangesTheFolderAndKeepsBothSidesOfAConflict() throws Exception {
        diverge(Direction.UP);
        assertEquals(Map.of("both", "mine", "here", "mine", "there", "there", "gone-there", "gone-there"), desk.texts());
        assertEquals(Map.of("both", "mine", "both (conflict, desk)", "theirs", "here", "mine", "there", "theirs"),
                undated(cloud.texts()));
    }

    @Test
    void downOnlyNeverChangesTheContainerAndKeepsBothSidesOfAConflict() throws Exception {
        diverge(Direction.DOWN);
        assertEquals(Map.of("both", "theirs", "both (conflict, desk)", "mine", "here", "mine", "there", "theirs"),
                undated(desk.texts()));
        assertEquals(Map.of("both", "theirs", "here", "here", "there", "theirs", "gone-here", "gone-here"), cloud.texts());
    }

    @Test
    void aDryRunTellsAndChangesNothing() throws Exception {
        share("old", "gone", "same");
        Files.move(desk.write("fresh", "f").write("same", "same").root.resolve("old"), desk.root.resolve("new"));
        cloud.remove("gone");
        cloud.put("theirs", "t");
        int position = cloud.position();
        Map<String, String> before = desk.texts();
        desk.events.clear();
        desk.sync().dryRun();
        assertEquals(List.of("UPLOADED fresh", "DELETED_LOCAL gone", "COPIED new", "DELETED_REMOTE old", "DOWNLOADED theirs"),
                desk.events.stream().map(event -> event.kind() + " " + event.path()).toList());
        Device absent = new Device(dir.resolve("absent"), cloud);
        assertEquals(3, absent.sync().dryRun().pending());
        assertFalse(Files.exists(absent.root));
        assertEquals(before, desk.texts());
        assertEquals(position, cloud.position());
    }

    private void diverge(Direction direction) throws Exception {
        share("both", "here", "there", "gone-here", "gone-there");
        Files.delete(desk.write("both", "mine").write("here", "mine").root.resolve("gone-here"));
        cloud.put("both", "theirs");
        cloud.put("there", "theirs");
        cloud.remove("gone-there");
        desk.direction = direction;
        desk.settle().settle();
    }
}
