package io.lazuli.backup;

import io.lazuli.api.backup.BackupException;
import io.lazuli.backup.destination.Destination;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;

/** A destination in memory. Each process of a test has its own view, which can pause or die before any call. */
final class MemoryDestination implements Destination {

    record File(byte[] bytes, Instant modified) {}

    final NavigableMap<String, File> files;
    private final FakeTicker ticker;
    private final Consumer<String> before;

    MemoryDestination(FakeTicker ticker) {
        this(new ConcurrentSkipListMap<>(), ticker, call -> { });
    }

    private MemoryDestination(NavigableMap<String, File> files, FakeTicker ticker, Consumer<String> before) {
        this.files = files;
        this.ticker = ticker;
        this.before = before;
    }

    /** @param before gets calls such as {@code write packs/NAME.tar} */
    MemoryDestination view(Consumer<String> before) {
        return new MemoryDestination(files, ticker, before);
    }

    MemoryDestination copy() {
        return new MemoryDestination(new ConcurrentSkipListMap<>(files), ticker, before);
    }

    static BackupException failure() {
        return new BackupException(BackupException.Reason.FAILED, "the destination has failed");
    }

    List<String> names(String directory) {
        return list(directory).stream().map(Listed::name).toList();
    }

    long packBytes() {
        return list("packs").stream().mapToLong(Listed::lengthBytes).sum();
    }

    void flip(String name, int offset) {
        byte[] bytes = files.get(name).bytes().clone();
        bytes[offset] ^= 1;
        write(name, bytes);
    }

    @Override
    public void create() {}

    @Override
    public void write(String name, byte[] bytes, int lengthBytes) {
        before.accept("write " + name);
        files.put(name, new File(Arrays.copyOf(bytes, lengthBytes), ticker.now()));
    }

    @Override
    public Optional<byte[]> read(String name, long offset, int maxBytes) {
        before.accept("read " + name);
        return Optional.ofNullable(files.get(name)).map(File::bytes).map(bytes ->
                Arrays.copyOfRange(bytes, (int) Math.min(offset, bytes.length), (int) Math.min(offset + maxBytes, bytes.length)));
    }

    @Override
    public List<Listed> list(String directory) {
        before.accept("list " + directory);
        return files.subMap(directory + "/", directory + "0").entrySet().stream()
                .map(file -> new Listed(file.getKey(), file.getValue().bytes().length, file.getValue().modified())).toList();
    }

    @Override
    public void delete(String name) {
        before.accept("delete " + name);
        files.remove(name);
    }

    @Override
    public void close() {}
}
