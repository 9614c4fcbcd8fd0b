package io.lazuli.sync;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.sync.RemoteException.Reason;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

/** Names that differ only in case or Unicode form, on disks that tell them apart and on disks that do not. */
class SpellingsTest {

    /** What holds on every disk. */
    abstract static class OnAnyDisk extends TwoDevices {

        @Test
        void aFolderTakesItsNewSpellingWithWhatAnotherDeviceHasSentToIt() throws Exception {
            share("reports/q1", "reports/q2");
            laptop.write("reports/new", "new").write("reports/q2", "edited").settle();
            desk.rename("reports", "Reports");
            assertAllBecome(Map.of("Reports/q1", "reports/q1", "Reports/q2", "edited", "Reports/new", "new"));
            assertEquals(desk.texts(), cloud.texts());
        }

        @Test
        void whatIsNotSentYetGoesAlongToTheNewSpellingOfItsFolder() throws Exception {
            share("caf\u00e9/a", "caf\u00e9/b", "caf\u00e9/gone");
            laptop.write("caf\u00e9/new", "new").write("caf\u00e9/b", "edited");
            Files.delete(desk.rename("caf\u00e9", "cafe\u0301").root.resolve("cafe\u0301/gone"));
            assertAllBecome(Map.of("cafe\u0301/a", "caf\u00e9/a", "cafe\u0301/b", "edited", "cafe\u0301/new", "new"));
        }

        @Test
        void filesAndEmptyFoldersTakeNewSpellingsAlsoInACloudWithoutMoves() throws Exception {
            cloud.moves = false;
            Files.createDirectory(desk.root.resolve("empty"));
            share("note", "edited", "sent");
            laptop.write("sent", "theirs").settle().write("edited", "mine");
            desk.rename("note", "NOTE").rename("edited", "Edited").rename("sent", "Sent").rename("empty", "Empty");
            assertAllBecome(Map.of("NOTE", "note", "Edited", "mine", "Sent", "theirs", "Empty/", ""));
        }

        @Test
        void anOldSpellingStaysUntilTheNewOneIsStored() throws Exception {
            share("reports/q1", "reports/q2");
            desk.rename("reports", "Reports").write("Reports/q1", "a longer text").hook = (request, name) -> {
                if (name.startsWith("Reports")) {
                    throw new RemoteException(Reason.REFUSED, "not now");
                }
            };
            assertEquals(List.of("Reports/q1", "Reports/q2"), paths(desk.once()));
            assertEquals(Set.of("reports/q1", "reports/q2"), cloud.texts().keySet());
            desk.hook = (request, name) -> {};
            assertAllBecome(Map.of("Reports/q1", "a longer text", "Reports/q2", "reports/q2"));
        }

        @Test
        void aRenameThatCannotFinishYieldsToALaterOneBackToTheOldSpelling() throws Exception {
            share("reports/free", "reports/stuck");
            desk.rename("reports", "Reports").hook = (request, name) -> {
                if (name.endsWith("stuck")) {
                    throw new RemoteException(Reason.REFUSED, "not now");
                }
            };
            desk.once();
            assertEquals(Set.of("Reports/free", "reports/stuck"), cloud.texts().keySet());
            cloud.put("reports/free", "reports/free");
            cloud.remove("Reports/free");

            desk.once();

            Map<String, String> former = Map.of("reports/free", "reports/free", "reports/stuck", "reports/stuck");
            assertEquals(former, cloud.texts());
            assertEquals(former, desk.texts());
        }

        @Test
        void aFileOutlivesARenameThatIsTakenBackWhileAnotherDeviceFinishesIt() throws Exception {
            takeBackAHalfDoneRename();
            laptop.settle();
            assertAllBecome(Map.of("reports/q1", "reports/q1"));
        }

        @Test
        void soItDoesWhenTheContainerIsListedAnew() throws Exception {
            takeBackAHalfDoneRename();
            laptop.settle();
            cloud.expireCursors();
            assertAllBecome(Map.of("reports/q1", "reports/q1"));
        }

        @Test
        void soItDoesWhenBothDevicesDeleteASpellingAtOnce() throws Exception {
            takeBackAHalfDoneRename();
            desk.hook = at("delete", laptop::settle);
            desk.settle();
            assertAllBecome(Map.of("reports/q1", "reports/q1"));
        }

        @Test
        void theOtherDeviceWinsIfTheCloudRefusesToDeleteItsSpelling() throws Exception {
            takeBackAHalfDoneRename();
            MemoryCloud.Hook finishing = at("delete", laptop::settle);
            desk.hook = (request, name) -> {
                finishing.at(request, name);
                refusing("delete", "Reports/q1", Reason.REFUSED).at(request, name);
            };
            assertAllBecome(Map.of("Reports/q1", "reports/q1"));
        }

        @Test
        void aRefusedDeletionIsNotGivenUpWhileItIsRetried() throws Exception {
            takeBackAHalfDoneRename();
            AtomicInteger tries = new AtomicInteger();
            CountDownLatch seen = new CountDownLatch(1);
            desk.hook = (request, name) -> {
                int number = request.equals("delete") ? tries.incrementAndGet() : 0;
                if (number == 1) {
                    throw new RemoteException(Reason.LEASED, "it is leased");
                } else if (number == 2) {
                    take(laptop::settle);
                    take(() -> awaitChangesOnTheDesk(seen));
                }
            };
            assertTheWatchingDeskSendsAgain("reports/q1", seen);
        }

        @Test
        void aFileOutlivesTheDeletionOfItsNewSpellingDuringTheRename() throws Exception {
            share("reports/q1");
            CountDownLatch seen = new CountDownLatch(1);
            desk.rename("reports", "Reports").hook = at("after copy", () -> {
                cloud.remove("Reports/q1");
                awaitChangesOnTheDesk(seen);
            });
            cloud.moves = false;
            assertTheWatchingDeskSendsAgain("Reports/q1", seen);
        }

        /** Changes come in order, so the desk has seen all when it has the last blob. */
        private void awaitChangesOnTheDesk(CountDownLatch seen) throws Exception {
            cloud.put("last", "");
            desk.await(SyncEvent.Kind.DOWNLOADED, "last");
            seen.countDown();
        }

        private void assertTheWatchingDeskSendsAgain(String name, CountDownLatch seen) throws Exception {
            try (Device.Watching run = desk.watch()) {
                assertTrue(seen.await(Device.PATIENCE_SECONDS, TimeUnit.SECONDS));
                desk.await(SyncEvent.Kind.IDLE, "");
                assertFalse(run.end().isDone());
            }
            assertAllBecome(Map.of(name, "reports/q1", "last", ""));
        }

        @Test
        void anEarlierMoveToAnotherNameBringsNoDeletedFileBack() throws Exception {
            share("a");
            Remote other = cloud.remote("", (request, name) -> {});
            other.move("a", other.stat("a").orElseThrow().etag(), "b");
            cloud.put("a", "new");
            Files.delete(desk.settle().root.resolve("a"));
            desk.hook = at("delete", () -> cloud.remove("b"));
            assertAllBecome(Map.of());
        }

        /** The container has both spellings. The desk is about to delete the new one, and the laptop the old one. */
        private void takeBackAHalfDoneRename() throws Exception {
            cloud.moves = false;
            share("reports/q1");
            desk.rename("reports", "Reports").hook = refusing("delete", "reports/q1", Reason.REFUSED);
            desk.once();
            assertEquals(Set.of("Reports/q1", "reports/q1"), cloud.texts().keySet());
            desk.rename("Reports", "reports").hook = (request, name) -> {};
            laptop.rename("reports", "Reports");
        }

        @Test
        void ofTwinsInTheContainerTheOlderIsCarried() throws Exception {
            List.of("caf\u00e9", "cafe\u0301", "b/1", "B/2", "b/3", "X", "x").forEach(name -> cloud.put(name, name));
            assertEquals(List.of("B/2", "cafe\u0301", "x"), paths(desk.once()));
            assertEquals(Set.of("caf\u00e9", "b/1", "b/3", "X"), desk.texts().keySet());
        }

        @Test
        void anEditDuringAnUploadIsSentInTheSameRun() throws Exception {
            Path file = desk.write("a", "half").root.resolve("a");
            FileTime time = Files.getLastModifiedTime(file);
            desk.hook = at("read", () -> Files.setLastModifiedTime(Files.writeString(file, "full"), time));
            desk.settle();
            assertEquals(Map.of("a", "full"), cloud.texts());
            assertEquals(2, desk.requests("read").size());
        }

        @Test
        void anEditThatKeepsLengthAndTimeIsSentAndBeatsADeletion() throws Exception {
            share("a", "b", "c");
            for (String name : List.of("a", "b", "c")) {
                Path file = desk.root.resolve(name);
                FileTime time = Files.getLastModifiedTime(file);
                Files.setLastModifiedTime(Files.writeString(file, "!"), time);
            }
            cloud.remove("b");
            cloud.put("c", "theirs");
            assertAllBecome(Map.of("a", "!", "b", "!", "c", "theirs", "c (conflict, desk)", "!"));
        }
    }

    @Nested
    class WhereCaseCounts extends OnAnyDisk {

        @Test
        void aSharpSAndTwoLettersAreTwoNames() throws Exception {
            desk.write("Ma\u00dfe.txt", "1").write("Masse.txt", "2");
            assertAllBecome(Map.of("Ma\u00dfe.txt", "1", "Masse.txt", "2"));
        }

        @Test
        void ofTwinsInTheFolderTheOlderIsCarried() throws Exception {
            desk.write("note", "older");
            laptop.write("a", "takes a while").settle();
            assertEquals(List.of("NOTE"), paths(desk.write("NOTE", "newer").once()));
            assertEquals(Set.of("a", "note"), cloud.texts().keySet());
        }

        @Test
        void aFolderDoesNotGoBackAndForthBetweenTwoSpellingsOfTheContainer() throws Exception {
            share("docs/NOTE");
            cloud.remove("docs/NOTE");
            cloud.put("Docs/note", "the first");
            cloud.put("docs/note", "the other");
            desk.write("docs/NOTE", "an edit").write("docs/note", "a twin");
            AtomicInteger steps = new AtomicInteger();
            desk.beforeStep = () -> assertTrue(steps.incrementAndGet() < 1000, "no end");
            desk.once();
            assertTrue(desk.texts().values().containsAll(Set.of("an edit", "a twin")), desk.texts().toString());
        }

        @Test
        void aFileInATwinFolderDoesNotHoldUpItsNamesake() throws Exception {
            share("docs/a");
            desk.write("Docs/b", "twin").once();
            assertEquals(List.of("Docs/b"), paths(desk.write("docs/b", "synced").once()));
            assertEquals(Set.of("docs/a", "docs/b"), cloud.texts().keySet());
        }

        @Test
        void anotherDevicesRenameSendsNothingThatIsLeftOutHere() throws Exception {
            share("reports/q1");
            laptop.write(".syncignore", "reports/private/").write("reports/private/salary", "secret").settle();
            desk.settle().rename("reports", "Reports").settle();
            laptop.once();
            assertEquals(Set.of(".syncignore", "Reports/q1"), cloud.texts().keySet());
            assertEquals("secret", laptop.texts().get("reports/private/salary"));
        }

        @Test
        void aFileThatHasGoneToATwinFolderKeepsItsBlob() throws Exception {
            share("docs/a", "docs/b");
            assertEquals(List.of("Docs/other name"), paths(desk.rename("docs/a", "Docs/other name").once()));
            assertEquals(Set.of("docs/a", "docs/b"), cloud.texts().keySet());
        }
    }

    @Nested
    class WhereCaseIsIgnored extends OnAnyDisk {

        @BeforeEach
        void ignoreCase() {
            desk = new Device(CaseBlindDisk.of(desk.root), cloud);
            laptop = new Device(CaseBlindDisk.of(laptop.root), cloud);
        }

        @Test
        void namesThatOnlyTheFileSystemTakesForOneAreReportedAndKept() throws Exception {
            share("Ma\u00dfe.txt");
            cloud.put("Masse.txt", "other");
            assertEquals(List.of("Masse.txt"), paths(desk.once()));
            assertEquals(Map.of("Ma\u00dfe.txt", "Ma\u00dfe.txt"), desk.texts());
            assertEquals(2, cloud.texts().size());
        }

        @Test
        void anAnswerAboutDeletionsHoldsAlthoughAllFilesAreReadAgain() throws Exception {
            share("a", "b", "c");
            List.of("a", "b").forEach(cloud::remove);
            desk.deletionLimit = 1;
            assertEquals(Question.Kind.MANY_DELETIONS, desk.once().question().orElseThrow().kind());
            FolderSync.answer(desk.root, Question.Answer.DELETE);
            assertEquals(Set.of("c"), desk.settle().texts().keySet());
        }
    }
}
