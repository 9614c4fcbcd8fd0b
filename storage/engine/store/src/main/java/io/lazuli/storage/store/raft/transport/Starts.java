package io.lazuli.storage.store.raft.transport;

import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.files.ChecksummedText;
import io.lazuli.kernel.files.DamagedFileException;
import io.lazuli.kernel.files.DurableFiles;
import io.lazuli.storage.store.files.StoredFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.LongSupplier;

/**
 * How often this node's store was started, and the newest start of each peer that was met. A peer whose start is not
 * newer than the one that is known, or does not follow upon it, runs on an older copy of its directory: it has forgotten
 * votes and entries, and nothing is exchanged with it. Kept in the file {@value #FILE} of the store's directory: in the first
 * line this store, its number, 1 if it was found outdated and else 0, and the lives of its last starts, the newest first;
 * then address, store, number and life of a peer in each. From format 8 on this is {@link ChecksummedText}.
 *
 * <p>Any thread may use it. Only {@link #raise}, {@link #learn}, {@link #noteOutdated} and {@link #renew} write, and block.
 */
public final class Starts {

    enum Verdict {
        KNOWN,
        /** To be learned before anything is exchanged. */
        NEW,
        OUTDATED
    }

    public static final String FILE = "starts";
    private static final String NUMBER = "-?[0-9]{1,19}";
    /** Beyond so many peers the one that was met first is forgotten. */
    static final int MAX_PEERS = 1_000;

    private record Peer(String address, long store) {}

    private final Path file;
    private final FormatLevel level;
    private final LongSupplier random;
    /** Replaced whole, once it is on disk. */
    private volatile Map<Peer, StoreStart> peers;
    private volatile StoreStart own;
    private volatile boolean outdated;

    private Starts(
            Path file, FormatLevel level, LongSupplier random, StoreStart own, boolean outdated, Map<Peer, StoreStart> peers) {
        this.file = file;
        this.level = level;
        this.random = random;
        this.own = own;
        this.outdated = outdated;
        this.peers = peers;
    }

    /** For a host that tells of no start and keeps nothing. */
    public static Starts untold() {
        return new Starts(null, new FormatLevel(), () -> 0, StoreStart.UNTOLD, false, Map.of());
    }

    /**
     * Counts this start.
     *
     * @param directory of the store, which exists
     * @throws DamagedFileException if the file is not what was written; it is not changed then
     */
    public static Starts raise(Path directory, FormatLevel level) throws IOException {
        try {
            return raise(directory, level, () -> ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE));
        } catch (NumberFormatException e) {
            throw new DamagedFileException(directory.resolve(FILE), "it has a number that is too large");
        }
    }

    static Starts raise(Path directory, FormatLevel level, LongSupplier random) throws IOException {
        Path file = directory.resolve(FILE);
        StoreStart own = new StoreStart(random.getAsLong(), 1, random.getAsLong());
        boolean outdated = false;
        Map<Peer, StoreStart> peers = new LinkedHashMap<>();
        if (Files.exists(file)) {
            List<String> lines = lines(file);
            String[] former = lines.getFirst().split(" ");
            outdated = former.length > 2 && former[2].equals("1");
            List<Long> lives = Arrays.stream(former).skip(3).limit(StoreStart.MAX_FORMER_LIVES).map(Long::valueOf).toList();
            own = new StoreStart(Long.parseLong(former[0]), Long.parseLong(former[1]) + 1, own.life(), lives);
            for (String line : lines.subList(1, lines.size())) {
                String[] peer = line.split(" ");
                long store = Long.parseLong(peer[1]);
                peers.put(new Peer(peer[0], store), new StoreStart(store, Long.parseLong(peer[2]), Long.parseLong(peer[3])));
            }
        }
        Starts starts = new Starts(file, level, random, own, outdated, peers);
        starts.write(own, outdated, peers);
        return starts;
    }

    /** The ids of the store in {@code directory} and of all stores that it has met; none if it keeps no starts. Only reads. */
    public static Set<Long> storesKnownIn(Path directory) throws IOException {
        Path file = directory.resolve(FILE);
        List<String> lines = Files.exists(file) ? lines(file) : List.of();
        Set<Long> stores = new HashSet<>();
        for (int i = 0; i < lines.size(); i++) {
            stores.add(Long.valueOf(lines.get(i).split(" ")[i == 0 ? 0 : 1]));
        }
        return stores;
    }

    /** @throws DamagedFileException if the file is missing, or is not what was written */
    private static List<String> lines(Path file) throws IOException {
        String content = StoredFiles.readText(file);
        String text = !ChecksummedText.isWrapped(content) ? content
                : ChecksummedText.unwrap(content).orElseThrow(() -> new DamagedFileException(file, "its checksum is wrong"));
        List<String> lines = text.lines().toList();
        if (!text.endsWith("\n") || !lines.getFirst().matches(NUMBER + "( " + NUMBER + ")+")
                || !lines.stream().skip(1).allMatch(line -> line.matches("\\S+( " + NUMBER + "){3}"))) {
            throw new DamagedFileException(file, "it does not have the numbers of starts");
        }
        return lines;
    }

    /** Whether a peer of this name was ever met. */
    public boolean hasMet(String address) {
        return peers.keySet().stream().anyMatch(peer -> peer.address().equals(address));
    }

    /** The level at which this store is written. Peers are told of it together with the start. */
    public FormatLevel formatLevel() {
        return level;
    }

    StoreStart own() {
        return own;
    }

    Verdict judge(String address, StoreStart start) {
        if (file == null || start.store() == 0) {
            return Verdict.KNOWN;
        }
        StoreStart known = peers.get(new Peer(address, start.store()));
        if (known == null) {
            return Verdict.NEW;
        }
        if (!start.follows(known)) {
            return Verdict.OUTDATED;
        }
        return start.number() == known.number() ? Verdict.KNOWN : Verdict.NEW;
    }

    /** Writes a new start down, and judges again: two may be new at the same time. */
    synchronized Verdict learn(String address, StoreStart start) throws IOException {
        if (judge(address, start) == Verdict.NEW) {
            Map<Peer, StoreStart> more = new LinkedHashMap<>(peers);
            if (more.size() >= MAX_PEERS) {
                more.remove(more.keySet().iterator().next());
            }
            more.put(new Peer(address, start.store()), start);
            write(own, outdated, more);
            peers = more;
        }
        return judge(address, start);
    }

    /** Whether a peer has said so of this store, now or before a restart, and it was not renewed since. */
    public boolean isOutdated() {
        return outdated;
    }

    /**
     * Writes down that this store is an older copy, so that a restart does not forget it.
     *
     * @param told the start of which a peer said it
     * @return false if this has become another store since
     */
    synchronized boolean noteOutdated(StoreStart told) throws IOException {
        if (told.store() != own.store()) {
            return false;
        }
        if (file != null && !outdated) {
            // Also where it cannot be written down, it is known until this process ends.
            outdated = true;
            write(own, true, peers);
        }
        return true;
    }

    /** Makes this another store to its peers; to be called when nothing is left of which they know. */
    public synchronized void renew() throws IOException {
        StoreStart renewed = new StoreStart(random.getAsLong(), 1, random.getAsLong());
        write(renewed, false, peers);
        own = renewed;
        outdated = false;
    }

    private void write(StoreStart store, boolean isOutdated, Map<Peer, StoreStart> known) throws IOException {
        StringBuilder first = new StringBuilder();
        first.append(store.store()).append(' ').append(store.number()).append(isOutdated ? " 1 " : " 0 ").append(store.life());
        store.formerLives().forEach(life -> first.append(' ').append(life));
        List<String> lines = new ArrayList<>(List.of(first.toString()));
        known.forEach((peer, start) ->
                lines.add(peer.address() + " " + peer.store() + " " + start.number() + " " + start.life()));
        String text = String.join("\n", lines) + "\n";
        DurableFiles.replace(file, level.hasReached(FormatLevel.INTEGRITY) ? ChecksummedText.wrap(text) : text);
    }
}
