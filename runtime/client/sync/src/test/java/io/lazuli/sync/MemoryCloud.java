package io.lazuli.sync;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.lazuli.sync.RemoteException.Reason;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** A container in memory, with a list of changes and a past to which it can fall back. */
final class MemoryCloud {

    /** Is called before a request, and with "after " before its name when it has had its effect. */
    interface Hook {
        void at(String request, String name) throws RemoteException;
    }

    private record Stored(Remote.Blob blob, byte[] bytes, Instant created, Optional<Remote.Source> source) {}

    /** @param stored null for a deletion */
    private record Change(long id, String name, Stored stored) {}

    private static final int PAGE = 50;
    private static final Remote.Attributes PLAIN = new Remote.Attributes(Instant.parse("2020-01-02T03:04:05Z"), false);

    /** A released cloud knows no moves. */
    volatile boolean moves = true;

    private final TreeMap<String, Stored> blobs = new TreeMap<>();
    private final List<Change> log = new ArrayList<>();
    private long lastId;
    private int oldestKept;
    private boolean keepsVersions;

    synchronized void put(String name, String text) {
        write(name, Remote.Kind.FILE, text.getBytes(UTF_8), PLAIN);
    }

    synchronized void put(String name, Remote.Kind kind) {
        write(name, kind, new byte[0], PLAIN);
    }

    synchronized void remove(String name) {
        blobs.remove(name);
        log.add(new Change(++lastId, name, null));
        notifyAll();
    }

    synchronized void removeUnrecorded(String name) {
        blobs.remove(name);
    }

    synchronized Map<String, String> texts() {
        Map<String, String> all = new TreeMap<>();
        blobs.forEach((name, stored) -> all.put(name, new String(stored.bytes(), UTF_8)));
        return all;
    }

    synchronized List<String> incompleteCopies() {
        return blobs.keySet().stream().filter(name -> blobs.get(name).blob().kind() == Remote.Kind.INCOMPLETE).toList();
    }

    synchronized int position() {
        return log.size();
    }

    synchronized void rollBack(int position) {
        log.subList(position, log.size()).clear();
        oldestKept = Math.min(oldestKept, position);
        blobs.clear();
        log.forEach(change -> blobs.compute(change.name(), (name, old) -> change.stored()));
        notifyAll();
    }

    synchronized void expireCursors() {
        oldestKept = log.size();
    }

    Remote remote(String address, Hook hook) {
        return new Client(address, hook);
    }

    private Remote.Blob write(String name, Remote.Kind kind, byte[] bytes, Remote.Attributes attributes) {
        return write(name, kind, bytes, attributes, Optional.empty());
    }

    private Remote.Blob write(String name, Remote.Kind kind, byte[] bytes, Remote.Attributes attributes,
            Optional<Remote.Source> source) {
        Stored stored = new Stored(new Remote.Blob(kind, "e" + ++lastId, bytes.length, attributes, "m" + Arrays.hashCode(bytes)),
                bytes, blobs.containsKey(name) ? blobs.get(name).created() : Instant.ofEpochSecond(lastId), source);
        blobs.put(name, stored);
        log.add(new Change(lastId, name, stored));
        notifyAll();
        return stored.blob();
    }

    private Stored require(String name, Optional<String> etag) throws RemoteException {
        Stored stored = blobs.get(name);
        if (!Optional.ofNullable(stored).map(found -> found.blob().etag()).equals(etag)) {
            throw new RemoteException(Reason.CHANGED, "the blob has changed");
        }
        return stored;
    }

    private String cursorAt(int position) {
        return position + ":" + (position == 0 ? 0 : log.get(position - 1).id());
    }

    private Remote.Changes changes(String cursor, Duration wait) throws RemoteException {
        int from = Integer.parseInt(cursor.split(":")[0]);
        long end = System.nanoTime() + wait.toNanos();
        try {
            while (from == log.size() && cursorAt(from).equals(cursor) && System.nanoTime() < end) {
                wait(wait.toMillis());
            }
        } catch (InterruptedException e) {
            throw new RemoteException(Reason.UNREACHABLE, "interrupted", e);
        }
        if (from > log.size() || !cursorAt(from).equals(cursor)) {
            throw new RemoteException(Reason.OTHER_HISTORY, "The cursor is of another history.");
        }
        if (from < oldestKept) {
            throw new RemoteException(Reason.CURSOR_EXPIRED, "The cursor has expired.");
        }
        int to = Math.min(log.size(), from + PAGE);
        List<Remote.Item> items = log.subList(from, to).stream().map(change -> item(change.name(), change.stored(), true))
                .map(item -> item.kind() == Remote.Kind.FOLDER
                        ? new Remote.Item(item.name(), Remote.Kind.FILE, item.etag(), 0) : item)
                .toList();
        return new Remote.Changes(items, cursorAt(to), to < log.size());
    }

    private static Remote.Item item(String name, Stored stored, boolean change) {
        return stored == null ? new Remote.Item(name, Remote.Kind.DELETED, "", 0)
                : new Remote.Item(name, stored.blob().kind(), stored.blob().etag(), stored.bytes().length, stored.created(),
                        stored.source().filter(source -> change));
    }

    private interface Request<T> {
        T run() throws RemoteException;
    }

    private final class Client implements Remote {

        private final String address;
        private final Hook hook;

        Client(String address, Hook hook) {
            this.address = address;
            this.hook = hook;
        }

        private <T> T call(String request, String name, Request<T> body) throws RemoteException {
            hook.at(request, name);
            T result;
            synchronized (MemoryCloud.this) {
                if (!keepsVersions && List.of("upload", "copy", "move", "delete").contains(request)) {
                    throw new AssertionError(request + " before the container keeps versions");
                }
                result = body.run();
            }
            hook.at("after " + request, name);
            return result;
        }

        @Override
        public String address() {
            return address;
        }

        @Override
        public String cursor() throws RemoteException {
            return call("cursor", "", () -> cursorAt(log.size()));
        }

        @Override
        public Changes changes(String cursor, Duration wait) throws RemoteException {
            return call("changes", "", () -> MemoryCloud.this.changes(cursor, wait));
        }

        @Override
        public Listing list(Optional<String> marker) throws RemoteException {
            return call("list", "", () -> {
                List<Item> items = blobs.tailMap(marker.orElse(""), false).entrySet().stream().limit(PAGE)
                        .map(blob -> item(blob.getKey(), blob.getValue(), false)).toList();
                return new Listing(items, items.size() < PAGE ? Optional.empty() : Optional.of(items.getLast().name()));
            });
        }

        @Override
        public Optional<Blob> stat(String name) throws RemoteException {
            return call("stat", name, () -> Optional.ofNullable(blobs.get(name)).map(Stored::blob));
        }

        @Override
        public Blob upload(String name, Optional<String> expected, Upload upload) throws RemoteException, IOException {
            hook.at("read", name);
            ByteBuffer bytes = ByteBuffer.allocate((int) upload.length());
            upload.content().read(bytes, 0);
            upload.beforeCommit().run();
            return call("upload", name, () -> {
                require(name, expected);
                return write(name, Kind.FILE, bytes.array(), upload.attributes());
            });
        }

        @Override
        public Blob download(String name, String etag, Optional<FileChannel> similar, FileChannel target, Progress progress)
                throws RemoteException, IOException {
            Stored stored = call("download", name, () -> require(name, Optional.of(etag)));
            if (similar.isPresent() && similar.get().size() == stored.bytes().length) {
                hook.at("reuse", name);
            }
            if (target.size() > 0) {
                hook.at("resume", name);
            }
            int half = stored.bytes().length / 2;
            target.truncate(0).write(ByteBuffer.allocate(stored.bytes().length).put(0, stored.bytes(), 0, half), 0);
            progress.reached(half);
            target.write(ByteBuffer.wrap(stored.bytes()).position(half), half);
            hook.at("written", name);
            return stored.blob();
        }

        @Override
        public Blob copy(String source, String sourceEtag, String name, Optional<String> expected, Attributes attributes)
                throws RemoteException {
            return call("copy", name, () -> {
                byte[] bytes = require(source, Optional.of(sourceEtag)).bytes();
                require(name, expected);
                write(name, Kind.INCOMPLETE, new byte[0], attributes);
                return write(name, Kind.FILE, bytes, attributes);
            });
        }

        /** Others can come between its copy and its deletion. */
        @Override
        public Optional<Moved> move(String source, String sourceEtag, String name) throws RemoteException {
            Optional<Blob> copy = call("move", name, () -> {
                require(name, Optional.empty());
                if (!moves || !has(source, sourceEtag)) {
                    return Optional.empty();
                }
                return Optional.of(write(name, Kind.FILE, blobs.get(source).bytes(), blobs.get(source).blob().attributes(),
                        Optional.of(new Source(source, Optional.of(sourceEtag)))));
            });
            if (copy.isPresent()) {
                call("moved", source, () -> {
                    require(source, Optional.of(sourceEtag));
                    remove(source);
                    return source;
                });
            }
            return copy.map(blob -> new Moved(blob, true));
        }

        private boolean has(String name, String etag) {
            return blobs.containsKey(name) && blobs.get(name).blob().etag().equals(etag);
        }

        @Override
        public String setAttributes(String name, String etag, Attributes attributes) throws RemoteException {
            return call("attributes", name, () -> write(name, Kind.FILE, require(name, Optional.of(etag)).bytes(), attributes,
                    Optional.of(new Source(name, Optional.empty()))).etag());
        }

        @Override
        public String makeFolder(String name) throws RemoteException {
            return call("folder", name, () -> {
                require(name, Optional.empty());
                return write(name, Kind.FOLDER, new byte[0], PLAIN).etag();
            });
        }

        @Override
        public void delete(String name, String etag) throws RemoteException {
            call("delete", name, () -> {
                require(name, Optional.of(etag));
                remove(name);
                return name;
            });
        }

        @Override
        public void keepVersions() throws RemoteException {
            call("versions", "", () -> keepsVersions = true);
        }
    }
}
