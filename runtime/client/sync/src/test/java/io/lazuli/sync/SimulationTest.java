package io.lazuli.sync;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import io.lazuli.kernel.files.DurableFiles;
import io.lazuli.testsupport.LongForm;
import io.lazuli.testsupport.TestSeed;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Users work in three folders while runs crash, lose answers, and are overtaken by the user between any two steps. Every text is
 * written once. Users also rename files and folders by case and Unicode form. Unless a user has overwritten or deleted a text,
 * it must be in all folders at the end, without help from versions. The seed repeats the choices, but not the order of threads.
 */
class SimulationTest {

    private static final int SCALE = LongForm.choose(1, 25);
    /** A round settles one device and one level of folders, since a twin folder is reported again when it has become empty. */
    private static final int MAX_TWIN_ROUNDS = 30;
    private static final int SHOWN_EVENTS = 12;
    private static final List<String> PARTS = List.of("a", "b", "\u00e9.txt");

    private static final class Crash extends Error {}

    @TempDir
    Path dir;

    private final long seed = TestSeed.get();
    private final Random random = new Random(seed);
    private final MemoryCloud cloud = new MemoryCloud();
    private final List<Device> devices = new ArrayList<>();
    private final Set<String> work = new TreeSet<>();
    private int texts;

    @BeforeEach
    void makeDevices() throws IOException {
        for (String name : List.of("one", "two", "three")) {
            Device device = new Device(Files.createDirectory(dir.resolve(name)), cloud);
            device.deletionLimit = Integer.MAX_VALUE;
            devices.add(device);
        }
    }

    @Test
    void runsThatCrashLoseNoWorkAndEndEqual() throws Exception {
        runWithCrashes(60 * SCALE);
    }

    @Test
    void soDoTheyWhereCaseIsIgnoredAndFilesHaveNoInode() throws Exception {
        for (int i = 0; i < 2; i++) {
            devices.set(i, new Device(CaseBlindDisk.of(devices.get(i).root), cloud));
            devices.get(i).deletionLimit = Integer.MAX_VALUE;
        }
        for (int part = 0; part < SCALE; part++) {
            runWithCrashes(60);
            // Such a disk reads all files at each start, and lists a folder for each. So the folders must not grow without end.
            Device last = devices.getLast();
            try (Stream<Path> entries = Files.list(last.root)) {
                for (Path entry : entries.filter(path -> !path.endsWith(StateFolder.NAME)).toList()) {
                    discard(last, entry);
                }
            }
            comeToRest();
        }
    }

    private void runWithCrashes(int rounds) throws Exception {
        for (int round = 1; round <= rounds; round++) {
            Device device = pick(devices);
            for (int i = random.nextInt(5); i > 0; i--) {
                act(pick(devices));
            }
            switch (random.nextInt(40)) {
                case 0 -> rollBack();
                case 1 -> Files.deleteIfExists(StateFolder.database(device.root));
                case 2 -> cloud.moves = random.nextInt(3) > 0;
                default -> device.direction = random.nextInt(8) == 0 ? pick(List.of(Direction.values())) : Direction.BOTH;
            }
            disturb(device, random.nextBoolean() ? random.nextInt(40) : Integer.MAX_VALUE);
            try {
                run(device);
            } catch (Crash crash) {
                device.events.clear();
            }
            if (round % 60 == 0) {
                check();
            }
        }
    }

    @Test
    void foldersThatAreWatchedLoseNoWorkAndEndEqual() throws Exception {
        for (int round = 0; round < SCALE; round++) {
            devices.forEach(device -> disturb(device, Integer.MAX_VALUE));
            List<Device.Watching> runs = devices.stream().map(Device::watch).toList();
            for (int i = 0; i < 30; i++) {
                Device device = pick(devices);
                for (int j = 0; j < 4; j++) {
                    act(pick(devices));
                }
                String beat = "beat-" + round + "-" + i;
                device.write(beat, beat);
                pick(devices.stream().filter(other -> other != device).toList()).await(SyncEvent.Kind.DOWNLOADED, beat);
            }
            runs.forEach(Device.Watching::close);
            check();
        }
    }

    /** What only the cloud has is lost with it. */
    private void rollBack() throws IOException {
        Set<String> local = new TreeSet<>();
        for (Device device : devices) {
            local.addAll(device.texts().values());
        }
        cloud.texts().values().stream().filter(text -> !local.contains(text)).forEach(work::remove);
        cloud.rollBack(Math.max(0, cloud.position() - random.nextInt(10)));
    }

    private void run(Device device) throws IOException, RemoteException {
        for (SyncStatus status = device.once(); status.question().isPresent(); status = device.once()) {
            FolderSync.answer(device.root, pick(status.question().get().answers()));
        }
    }

    private void disturb(Device device, int stepsUntilCrash) {
        AtomicInteger left = new AtomicInteger(stepsUntilCrash);
        AtomicInteger interferences = new AtomicInteger(stepsUntilCrash == Integer.MAX_VALUE ? 6 : 2);
        device.beforeStep = () -> {
            if (left.decrementAndGet() < 0) {
                throw new Crash();
            }
            if (random.nextInt(10) == 0 && interferences.decrementAndGet() >= 0) {
                act(device);
            }
        };
        device.hook = (request, name) -> {
            device.beforeStep.run();
            if (random.nextInt(40) == 0) {
                throw new RemoteException(RemoteException.Reason.UNREACHABLE, "no answer");
            }
        };
    }

    private void check() throws IOException, RemoteException {
        for (Device device : devices) {
            device.beforeStep = () -> {};
            device.hook = (request, name) -> {};
            device.direction = Direction.BOTH;
        }
        comeToRest();
        for (int rounds = 0; renameTwins() || deleteFailedCopies(); rounds++) {
            assertTrue(rounds < MAX_TWIN_ROUNDS, "twins keep coming");
            comeToRest();
        }
        Map<String, String> stored = new TreeMap<>(cloud.texts());
        stored.keySet().removeIf(name -> name.endsWith("/")
                && cloud.texts().keySet().stream().anyMatch(other -> other.startsWith(name) && !other.equals(name)));
        for (Device device : devices) {
            assertEquals(stored, device.settle().texts(), device.root.toString());
        }
        assertEquals(List.of(), work.stream().filter(text -> !stored.containsValue(text)).toList(), "lost");
    }

    private void comeToRest() throws IOException, RemoteException {
        int rounds = 0;
        for (int before = -1; before != cloud.position(); rounds++) {
            if (rounds >= 10) {
                fail("the folders keep changing\n" + describe());
            }
            before = cloud.position();
            for (Device device : devices) {
                run(device);
            }
        }
    }

    private String describe() throws IOException {
        StringBuilder text = new StringBuilder("cloud: " + cloud.texts());
        for (Device device : devices) {
            text.append("\n").append(device.root).append(": ").append(device.texts());
            device.events.stream().skip(Math.max(0, device.events.size() - SHOWN_EVENTS))
                    .forEach(event -> text.append("\n  ").append(event));
        }
        return text.toString();
    }

    /**
     * Users who have made two spellings of a name settle that as the manual says: one of them gets a new name, here or in the
     * container. Returns whether there were any.
     */
    private boolean renameTwins() throws IOException, RemoteException {
        for (Device device : devices) {
            List<String> twins = FolderSync.status(device.root).orElseThrow().problems().stream()
                    .filter(problem -> problem.reason().matches(".*(case or Unicode form|another spelling of .*hold both).*"))
                    .map(SyncStatus.Problem::path).toList();
            for (String name : twins) {
                Remote remote = cloud.remote("", (request, blob) -> {});
                if (cloud.texts().containsKey(name)) {
                    Remote.Blob blob = remote.stat(name).orElseThrow();
                    remote.copy(name, blob.etag(), "twin-" + ++texts + (name.endsWith("/") ? "/" : ""), Optional.empty(),
                            blob.attributes());
                    cloud.remove(name);
                } else {
                    device.rename(name, "twin-" + ++texts);
                }
            }
            if (!twins.isEmpty()) {
                return true;
            }
        }
        return false;
    }

    /**
     * A cloud that falls back into the middle of a copy keeps it as a failed one. Users delete that blob, as the manual says.
     * Returns whether there were any.
     */
    private boolean deleteFailedCopies() {
        List<String> failed = cloud.incompleteCopies();
        failed.forEach(cloud::remove);
        return !failed.isEmpty();
    }

    /** A step that fails, because sync or an earlier step has taken its file away, is what a user would meet too. */
    private synchronized void act(Device device) {
        Path path = device.root.resolve(name());
        try {
            Path existing = existing(device);
            switch (random.nextInt(15)) {
                case 0, 1, 2 -> create(path);
                case 3, 4, 5 -> overwrite(existing);
                case 6 -> discard(device, existing);
                case 7 -> {
                    discard(device, path);
                    create(path);
                }
                case 8 -> Files.createDirectories(path);
                case 9 -> Files.setLastModifiedTime(existing, FileTime.fromMillis(random.nextInt(1_000_000) * 1000L));
                case 10, 11, 12 -> respell(device, existing);
                default -> rename(random.nextInt(3) == 0 ? device.root.resolve(name()) : existing, path);
            }
        } catch (IOException | UncheckedIOException failed) {
            texts++;
        }
    }

    private void create(Path path) throws IOException {
        Files.createDirectories(path.getParent());
        String text = nextText();
        Files.writeString(path, text, CREATE_NEW);
        work.add(text);
    }

    /** In place, with the same length. */
    private void overwrite(Path path) throws IOException {
        String text = nextText();
        try (FileChannel file = FileChannel.open(path, READ, WRITE)) {
            ByteBuffer old = ByteBuffer.allocate((int) file.size());
            file.read(old, 0);
            file.write(ByteBuffer.wrap(text.getBytes(UTF_8)), 0);
            file.truncate(text.length());
            work.remove(new String(old.array(), UTF_8));
            work.add(text);
        }
    }

    /** By a move, so that it is known what was deleted. */
    private void discard(Device device, Path path) throws IOException {
        Path trash = Files.move(path, device.root.resolveSibling("trash"), StandardCopyOption.ATOMIC_MOVE);
        try (Stream<Path> all = Files.walk(trash)) {
            for (Path file : all.filter(Files::isRegularFile).toList()) {
                work.remove(Files.readString(file));
            }
        }
        DurableFiles.deleteTree(trash);
    }

    /** A file gets a name that sync cannot take at the same moment, since the move would replace it unseen. */
    private void rename(Path from, Path to) throws IOException {
        Files.createDirectories(to.getParent());
        Files.move(from, to.resolveSibling("moved-" + ++texts), StandardCopyOption.ATOMIC_MOVE);
    }

    /** The file, or a folder on its way. */
    private void respell(Device device, Path file) throws IOException {
        Path path = device.root.resolve(pick(SyncPaths.steps(device.root.relativize(file).toString())));
        Path other = path.resolveSibling(pick(SyncPaths.otherSpellings(path.getFileName().toString())));
        if (Files.isDirectory(path)) {
            Files.move(path, other, StandardCopyOption.ATOMIC_MOVE);
        } else if (!CaseBlindDisk.has(other)) {
            // By a link, which cannot replace what sync has put there. The file has a name of its own meanwhile.
            Path held = Files.move(path, path.resolveSibling("moved-" + ++texts), StandardCopyOption.ATOMIC_MOVE);
            Files.createLink(other, held);
            Files.move(held, device.root.resolveSibling("link-" + texts), StandardCopyOption.ATOMIC_MOVE);
        } else {
            Files.move(path, other);
        }
    }

    private Path existing(Device device) throws IOException {
        try (Stream<Path> all = Files.walk(device.root)) {
            List<Path> files = all
                    .filter(path -> !path.toString().contains(StateFolder.NAME) && !path.toString().contains("beat-"))
                    .filter(Files::isRegularFile).sorted().toList();
            return files.isEmpty() ? device.root.resolve(name()) : pick(files);
        }
    }

    private String name() {
        return String.join("/", Stream.generate(() -> pick(PARTS)).limit(1 + random.nextInt(3)).toList());
    }

    private String nextText() {
        return "text %06d".formatted(++texts);
    }

    private <T> T pick(List<T> all) {
        return all.get(random.nextInt(all.size()));
    }
}
