package io.lazuli.sync.remote;

import io.lazuli.security.PercentCoding;
import io.lazuli.storage.client.StorageRequest;
import io.lazuli.sync.Remote;
import io.lazuli.sync.RemoteException;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The former contents of the files of a place, and how they come back. */
public record Versions(Connection cloud) {

    /** A file is followed back through so many moves. */
    private static final int MAX_EARLIER_NAMES = 64;

    /**
     * One content of a file.
     *
     * @param name that the file had then
     * @param id empty for the current one, unless the account has versioning
     * @param written when its bytes or its metadata were last changed
     * @param created not later than its bytes were written
     * @param replaced when it was overwritten or deleted, if the cloud tells that
     * @param usable false for a copy that is pending or has failed
     */
    public record Version(String name, String id, boolean current, String etag, long lengthBytes, Instant written,
            Instant created, Optional<Instant> replaced, boolean usable) {}

    /**
     * What the cloud tells about the file of a version. Names are those of the blobs, and what is not told is empty.
     *
     * @param source from where the file was moved, which only that name's {@code movedTo} and {@code movedToId} prove
     */
    private record Listed(Version version, String fileId, String source, String movedTo, String movedToId) {}

    /** The versions of one name, and those that its files had under earlier names, the oldest first. */
    public record History(String name, List<Version> versions) {

        public Optional<Version> current() {
            return versions.stream().filter(Version::current).findAny();
        }

        /** What the name held then, or else its file under an earlier name. It is empty if there is no such version. */
        public Optional<Version> at(Instant time) {
            // The current one came after all others were replaced. Its own time has only whole seconds, so it can look earlier.
            boolean currentIsLater = versions.stream().anyMatch(one -> one.replaced().filter(time::isBefore).isPresent());
            return at(versions.stream().filter(one -> one.name().equals(name) && !(one.current() && currentIsLater)).toList(),
                    time)
                    .or(() -> at(versions.stream().filter(one -> !one.name().equals(name)).toList(), time));
        }

        private static Optional<Version> at(List<Version> versions, Instant time) {
            List<Version> before = versions.stream().filter(one -> one.usable() && !one.written().isAfter(time)).toList();
            // The time of the current one has only whole seconds, so one that is known to have lasted goes first.
            return before.stream().filter(one -> one.replaced().filter(time::isBefore).isPresent()).findFirst()
                    .or(() -> before.reversed().stream().findFirst().filter(last -> last.replaced().isEmpty()))
                    // A later change of only its metadata has moved its time, and has left no version.
                    .or(() -> versions.stream().filter(one -> one.replaced().filter(time::isBefore).isPresent()).findFirst()
                            .filter(one -> !one.created().isAfter(time)));
        }
    }

    /** Gets the names one by one. */
    public interface Visitor {
        void accept(History history) throws RemoteException;
    }

    /**
     * Visits the file of this name and all below the folder of this name. The empty name stands for all files. An earlier name
     * that is visited itself keeps its versions, so none is shown or restored twice.
     */
    public void visit(String path, Visitor visitor) throws RemoteException {
        List<Listed> ofName = new ArrayList<>();
        Optional<String> marker = Optional.empty();
        do {
            List<Listed> page = new ArrayList<>();
            marker = page(path, marker, page);
            page.removeIf(listed -> listed.version().name().isEmpty() || !covers(path, listed.version().name()));
            for (Listed listed : page) {
                if (!ofName.isEmpty() && !ofName.getFirst().version().name().equals(listed.version().name())) {
                    pass(path, ofName, visitor);
                }
                ofName.add(listed);
            }
        } while (marker.isPresent());
        if (!ofName.isEmpty()) {
            pass(path, ofName, visitor);
        }
    }

    private static boolean covers(String path, String name) {
        return path.isEmpty() || (name + "/").startsWith(path + "/");
    }

    private void pass(String path, List<Listed> ofName, Visitor visitor) throws RemoteException {
        List<Version> all = new ArrayList<>(path.isEmpty() ? List.of() : earlier(ofName));
        all.removeIf(version -> covers(path, version.name()));
        ofName.forEach(listed -> all.add(listed.version()));
        all.sort(Comparator.comparing(Version::current).thenComparing(Version::written));
        visitor.accept(new History(ofName.getFirst().version().name(), List.copyOf(all)));
        ofName.clear();
    }

    /** The versions that these files had before the cloud moved them. A move from beyond the prefix is not followed. */
    private List<Version> earlier(List<Listed> ofName) throws RemoteException {
        String prefix = cloud.location().prefix();
        List<Version> found = new ArrayList<>();
        Set<String> followed = new HashSet<>();
        Deque<Listed> open = new ArrayDeque<>(ofName.reversed());
        while (!open.isEmpty() && followed.size() < MAX_EARLIER_NAMES) {
            Listed file = open.poll();
            if (file.source().isEmpty() || !file.source().startsWith(prefix) || !followed.add(file.fileId())) {
                continue;
            }
            List<Listed> there = named(file.source().substring(prefix.length()));
            there.stream().filter(one -> one.movedToId().equals(file.fileId())
                    && one.movedTo().equals(prefix + file.version().name())).findFirst().ifPresent(last -> {
                        there.stream().filter(one -> one.fileId().equals(last.fileId())).map(Listed::version).forEach(found::add);
                        open.add(last);
                    });
        }
        return found;
    }

    /** A name is listed before all longer ones that begin with it. */
    private List<Listed> named(String name) throws RemoteException {
        List<Listed> all = new ArrayList<>();
        Optional<String> marker = Optional.empty();
        do {
            marker = page(name, marker, all);
        } while (!all.removeIf(listed -> !listed.version().name().equals(name)) && marker.isPresent());
        return all;
    }

    private Optional<String> page(String beginning, Optional<String> marker, List<Listed> into) throws RemoteException {
        return HttpRemote.page(cloud, beginning, "include=metadata,copy,versions&provenance=true", marker,
                blob -> into.add(new Listed(version(blob), blob.text("FileId"), PercentCoding.decode(blob.text("MoveSource")),
                        PercentCoding.decode(blob.text("MovedTo")), blob.text("MovedToId"))));
    }

    private Version version(XmlRecords.Entry blob) {
        String id = blob.text("VersionId");
        Instant written = id.isEmpty() ? HttpRemote.time(blob, "Last-Modified") : Instant.parse(id);
        return new Version(blob.text("Name").substring(cloud.location().prefix().length()), id,
                id.isEmpty() || blob.text("IsCurrentVersion").equals("true"), HttpRemote.etag(blob),
                Long.parseLong(blob.text("Content-Length")), written, HttpRemote.time(blob, "Creation-Time"),
                Optional.ofNullable(blob.fields().get("ReplacedTime")).map(Instant::parse),
                HttpRemote.kind(blob) != Remote.Kind.INCOMPLETE);
    }

    /** Makes a version the current one, unless the file has changed since it was listed. */
    public void restore(History history, Version version) throws RemoteException {
        String query = "versionid=" + PercentCoding.encode(version.id());
        Head source = new Head(version.name(), cloud.call(StorageRequest.of("HEAD", cloud.path(version.name()) + "?" + query)));
        new Copying(cloud, source, query, history.name(), history.current().map(Version::etag)).run(source.blob().attributes());
    }
}
