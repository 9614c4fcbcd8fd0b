package io.lazuli.sync.remote;

import io.lazuli.security.HttpDates;
import io.lazuli.security.PercentCoding;
import io.lazuli.storage.client.StorageRequest;
import io.lazuli.sync.Remote;
import io.lazuli.sync.RemoteException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The former contents of the files of a place, and how they come back. */
public record Versions(Connection cloud) {

    /**
     * One content of a file.
     *
     * @param id empty for the current one, unless the account has versioning
     * @param written when its bytes or its metadata were last changed
     * @param created not later than its bytes were written
     * @param replaced when it was overwritten or deleted, if the cloud tells that
     * @param usable false for a copy that is pending or has failed
     */
    public record Version(String name, String id, boolean current, String etag, long lengthBytes, Instant written,
            Instant created, Optional<Instant> replaced, boolean usable) {}

    /** The versions of one name, the oldest first. */
    public record History(String name, List<Version> versions) {

        public Optional<Version> current() {
            return versions.stream().filter(Version::current).findAny();
        }

        /** What the name held then. It is empty if that was nothing, or is kept no longer. */
        public Optional<Version> at(Instant time) {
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

    /** Visits the file of this name and all below the folder of this name. The empty name stands for all files. */
    public void visit(String path, Visitor visitor) throws RemoteException {
        List<Version> ofName = new ArrayList<>();
        Optional<String> marker = Optional.empty();
        do {
            List<Version> page = new ArrayList<>();
            marker = HttpRemote.page(cloud, path, "metadata,copy,versions", marker, blob -> page.add(version(blob)));
            page.removeIf(version -> version.name().isEmpty()
                    || !path.isEmpty() && !(version.name() + "/").startsWith(path + "/"));
            for (Version version : page) {
                if (!ofName.isEmpty() && !ofName.getFirst().name().equals(version.name())) {
                    pass(ofName, visitor);
                }
                ofName.add(version);
            }
        } while (marker.isPresent());
        if (!ofName.isEmpty()) {
            pass(ofName, visitor);
        }
    }

    private static void pass(List<Version> ofName, Visitor visitor) throws RemoteException {
        ofName.sort(Comparator.comparing(Version::current).thenComparing(Version::written));
        visitor.accept(new History(ofName.getFirst().name(), List.copyOf(ofName)));
        ofName.clear();
    }

    private Version version(XmlRecords.Entry blob) {
        String id = blob.text("VersionId");
        Instant written = id.isEmpty() ? time(blob, "Last-Modified") : Instant.parse(id);
        return new Version(blob.text("Name").substring(cloud.place().prefix().length()), id,
                id.isEmpty() || blob.text("IsCurrentVersion").equals("true"), HttpRemote.etag(blob),
                Long.parseLong(blob.text("Content-Length")), written, time(blob, "Creation-Time"),
                Optional.ofNullable(blob.fields().get("ReplacedTime")).map(Instant::parse),
                HttpRemote.kind(blob) != Remote.Kind.INCOMPLETE);
    }

    private static Instant time(XmlRecords.Entry blob, String field) {
        return Instant.ofEpochMilli(HttpDates.parse(blob.text(field)).orElse(0));
    }

    /** Makes a version the current one, unless the file has changed since it was listed. */
    public void restore(History history, Version version) throws RemoteException {
        String query = "versionid=" + PercentCoding.encode(version.id());
        Head source = new Head(version.name(), cloud.call(StorageRequest.of("HEAD", cloud.path(version.name()) + "?" + query)));
        new Copying(cloud, source, query, version.name(), history.current().map(Version::etag)).run(source.blob().attributes());
    }
}
