package io.lazuli.volume.snapshot;

import io.lazuli.volume.snapshot.linux.Descriptor;
import java.io.IOException;

/** Opens places below a top, name by name. It keeps the last directory and the last file open. */
final class Cursor implements AutoCloseable {

    /** @param parent null for the top, whose name is its path */
    record Place(Place parent, byte[] name) {}

    private final Descriptor paths;
    private Place directoryPlace;
    private Descriptor directory;
    private Place filePlace;
    private Descriptor file;

    Cursor(Descriptor paths) {
        this.paths = paths;
        this.directory = paths;
    }

    /** It is valid until the next call. */
    Descriptor parentOf(Place place) throws IOException {
        if (place.parent != directoryPlace) {
            Descriptor opened = open(place.parent);
            directory.close();
            directory = opened;
            directoryPlace = place.parent;
        }
        return directory;
    }

    /** It is valid until the next call. */
    Descriptor file(Place place) throws IOException {
        if (place != filePlace) {
            closeFile();
            file = parentOf(place).openToWrite(place.name);
            filePlace = place;
        }
        return file;
    }

    private Descriptor open(Place place) throws IOException {
        if (place == null) {
            return paths;
        }
        try (Descriptor parent = open(place.parent)) {
            return parent.openDirectory(place.name);
        }
    }

    private void closeFile() {
        if (filePlace != null) {
            file.close();
            filePlace = null;
        }
    }

    @Override
    public void close() {
        closeFile();
        directory.close();
    }
}
