package io.lazuli.systemtest.sync;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.azure.storage.blob.models.BlobStorageException;
import io.lazuli.systemtest.support.SharedCloud;
import io.lazuli.systemtest.sync.ContentLedger.Stored;
import io.lazuli.testing.Await;
import io.lazuli.testing.process.LazuliCloud;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.Fixtures;
import io.lazuli.testsupport.LongForm;
import io.lazuli.testsupport.TestSeed;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Three folders and an SDK change one container at random, while clients and nodes are killed. {@link ContentLedger} says what
 * must be left. {@code -Dlazuli.fault.operations} sets the length.
 */
@Order(2)
@Tag(Area.STORAGE)
@ExtendWith(Fixtures.class)
class SyncFaultIT {

    private static final int OPERATIONS = Integer.getInteger("lazuli.fault.operations", LongForm.choose(300, 10_000));
    /** After so many operations all places must become equal. */
    private static final int ROUND = LongForm.choose(150, 500);
    private static final int CLIENT_KILL_EVERY = LongForm.choose(60, 125);
    /** So many operations pass until the killed client starts again. */
    private static final int CLIENT_AWAY = 20;
    private static final int NODE_KILL_EVERY = LongForm.choose(300, 2_000);
    /** It lies in the middle of a round. */
    private static final int FIRST_NODE_KILL = 200;
    private static final Duration PACE = Duration.ofMillis(30);
    /** Conflicts make ever more files, so above this number more are deleted. */
    private static final int MANY_FILES = 120;

    private final SplittableRandom plan = new SplittableRandom(TestSeed.get());
    private final ContentLedger ledger = new ContentLedger();
    private final List<Device> devices = new ArrayList<>();
    private LazuliCloud cloud;
    private SharedContainer container;
    private CompletableFuture<Void> nodeIsBack = CompletableFuture.completedFuture(null);

    private final SharedCloud sharedCloud = Fixtures.get(SharedCloud.Everyday.class);

    @Test
    void allFoldersBecomeEqualAndNoWorkIsLost(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws Exception {
        System.out.println("folders, events and the diary: " + directory);
        try (LazuliCloud taken = sharedCloud.take()) {
            cloud = taken;
            cloud.keepLogs();
            container = new SharedContainer(cloud, ledger);
            try {
                for (String node : cloud.nodeIds()) {
                    devices.add(new Device("laptop-" + (devices.size() + 1), directory, container.link(node)));
                }
                run();
            } finally {
                devices.forEach(Device::close);
                Files.write(directory.resolve("diary"), ledger.diary());
            }
            cloud.awaitWhole();
            sharedCloud.handOn(cloud);
        }
    }

    private void run() throws IOException, InterruptedException {
        // The first run has folders to merge.
        for (int number = -CLIENT_AWAY; number < 0; number++) {
            operate("#" + number, plan.split());
        }
        endRound();
        for (int number = 1; number <= OPERATIONS; number++) {
            long dueNanos = System.nanoTime() + PACE.toNanos();
            strike(number);
            operate("#" + number, plan.split());
            if (number % ROUND == 0 || number == OPERATIONS) {
                System.out.println(number + " operations, " + endRound().files().size() + " files");
            }
            LockSupport.parkNanos(dueNanos - System.nanoTime());
        }
        Tree equal = endRound();
        syncOnce();
        assertEquals(equal, container.tree(), "new clients find nothing to do");
        assertEquals(Map.of(), differences(equal));
        List<Stored> reported = new ArrayList<>();
        Map<String, Integer> events = new TreeMap<>();
        for (Device device : devices) {
            reported.addAll(device.reportedAsStored());
            device.events().forEach(event -> events.merge(event.path("event").asText(), 1, Integer::sum));
        }
        System.out.println("events: " + events + ", " + reported.size() + " contents reported as stored");
        assertEquals(List.of(), ledger.problemsOfVersions(container.everything(), reported));
        assertTrue(events.keySet().containsAll(List.of("uploaded", "downloaded", "conflict")), events::toString);
        aLossIsNoticed();
    }

    private void strike(int number) throws IOException {
        if (number % CLIENT_KILL_EVERY == CLIENT_AWAY) {
            Device victim = devices.get(plan.nextInt(devices.size()));
            ledger.note("kill -9 " + victim.name());
            victim.kill();
        } else if (number % CLIENT_KILL_EVERY == 2 * CLIENT_AWAY) {
            startClients();
        }
        if (number % NODE_KILL_EVERY == FIRST_NODE_KILL) {
            List<String> nodes = cloud.nodeIds();
            int victim = plan.nextInt(nodes.size());
            container.use(nodes.get((victim + 1) % nodes.size()));
            ledger.note("kill -9 " + nodes.get(victim));
            cloud.kill(nodes.get(victim));
            nodeIsBack = CompletableFuture.runAsync(cloud::up, start -> Thread.ofPlatform().start(start));
        }
    }

    /** Each operation has a random source of its own, so the seed fixes its kind and device, whatever the folders hold. */
    private void operate(String step, SplittableRandom random) throws IOException {
        Contents contents = new Contents(random);
        int first = random.nextInt(devices.size());
        Person one = new Person(devices.get(first), step, random, ledger);
        Person other = new Person(devices.get((first + 1 + random.nextInt(2)) % devices.size()), step, random, ledger);
        Kind kind = Kind.any(random);
        String seen = one.anyFile();
        switch (kind) {
            case CREATE -> one.does(() -> one.write(Person.anyPath(random), old -> contents.small()));
            case CREATE_LARGE -> one.does(() -> one.write(Person.anyPath(random), old -> contents.large()));
            case CHANGE -> one.does(() -> one.write(seen, contents::withInsertion));
            case CHANGE_LARGE -> one.does(() -> one.write(one.largestFile(), contents::withInsertion));
            case CHANGE_UNSEEN -> one.does(() -> one.writeKeepingTime(seen, contents::withOtherBytes));
            case SAVE_BY_RENAME -> one.does(() -> one.saveByRename(seen, contents::withInsertion));
            case RENAME -> one.does(() -> one.rename(seen, Person.anyPath(random)));
            case DELETE -> one.does(() -> one.delete(seen));
            case MAKE_FOLDER -> one.does(one::makeFolder);
            case RENAME_FOLDER -> one.does(one::renameFolder);
            case DELETE_FOLDER -> one.does(one::deleteFolder);
            case TWO_CHANGES -> {
                one.does(() -> one.write(seen, contents::withInsertion));
                other.does(() -> other.write(seen, contents::withInsertion));
            }
            case CHANGE_AND_DELETE -> {
                one.does(() -> one.delete(seen));
                other.does(() -> other.write(seen, contents::withInsertion));
            }
            case CHANGE_AND_RENAME -> {
                one.does(() -> one.rename(seen, Person.anyPath(random)));
                other.does(() -> other.write(seen, contents::withInsertion));
            }
            case SDK_CREATE -> container.change(step, Person.anyPath(random), Optional.of(old -> contents.small()));
            case SDK_CHANGE -> container.change(step, seen, Optional.of(contents::withOtherBytes));
            case SDK_DELETE -> container.change(step, seen, Optional.empty());
        }
        if (one.device().names().files().size() > MANY_FILES) {
            one.does(() -> one.delete(one.anyFile()));
        }
    }

    private enum Kind {
        CREATE(20), CREATE_LARGE(1), CHANGE(14), CHANGE_LARGE(2), CHANGE_UNSEEN(6), SAVE_BY_RENAME(8), RENAME(10), DELETE(10),
        MAKE_FOLDER(2), RENAME_FOLDER(3), DELETE_FOLDER(1), TWO_CHANGES(7), CHANGE_AND_DELETE(4), CHANGE_AND_RENAME(3),
        SDK_CREATE(3), SDK_CHANGE(4), SDK_DELETE(2);

        private static final List<Kind> URN =
                Stream.of(values()).flatMap(kind -> Collections.nCopies(kind.percent, kind).stream()).toList();

        private final int percent;

        Kind(int percent) {
            this.percent = percent;
        }

        static Kind any(SplittableRandom random) {
            return URN.get(random.nextInt(URN.size()));
        }
    }

    private void startClients() throws IOException {
        for (Device device : devices) {
            device.start();
        }
    }

    /** Returns when all folders equal the container, and that holds what it must. */
    private Tree endRound() throws IOException {
        startClients();
        nodeIsBack.join();
        AtomicReference<Tree> truth = new AtomicReference<>();
        AtomicReference<Object> obstacle = new AtomicReference<>();
        Await.until(() -> "all are equal and nothing is lost: " + obstacle.get(), Await.PATIENCE, () -> {
            try {
                truth.set(container.tree());
                Map<String, Object> differences = differences(truth.get());
                List<String> problems = ledger.problemsOfFiles(truth.get().files());
                obstacle.set(differences.isEmpty() ? problems : differences);
                return differences.isEmpty() && problems.isEmpty();
            } catch (NoSuchFileException | BlobStorageException stillChanging) {
                obstacle.set(stillChanging);
                return false;
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
        ledger.note("all are equal");
        return truth.get();
    }

    private Map<String, Object> differences(Tree truth) throws IOException {
        Map<String, Object> differences = new TreeMap<>();
        for (Device device : devices) {
            device.requireAlive();
            Set<String> paths = device.tree().differences(truth);
            if (!paths.isEmpty()) {
                differences.put(device.name(), paths);
            }
        }
        return differences;
    }

    private void syncOnce() throws IOException, InterruptedException {
        for (Device device : devices) {
            device.startOnce();
        }
        for (Device device : devices) {
            device.awaitSuccess();
        }
    }

    /** The run is worth only as much as its judge, so one stored file is destroyed behind the ledger's back. */
    private void aLossIsNoticed() throws IOException, InterruptedException {
        Device device = devices.getFirst();
        new Person(device, "planted", plan, ledger).write("planted", old -> new Contents(plan).small());
        device.startOnce();
        device.awaitSuccess();
        container.wipe("planted");
        assertEquals(Map.of(device.name(), Set.of("planted")), differences(container.tree()));
        assertEquals(1, ledger.problemsOfFiles(container.tree().files()).size());
        assertEquals(1, ledger.problemsOfVersions(container.everything(), device.reportedAsStored()).size());
    }
}
