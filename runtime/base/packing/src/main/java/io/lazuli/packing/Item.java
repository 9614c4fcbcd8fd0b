package io.lazuli.packing;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.SortedMap;

/** What a name in a folder or an archive stands for. */
sealed interface Item {

    /** A source from Windows or from a browser knows no modes. */
    enum Mode { PLAIN, EXECUTABLE, UNKNOWN }

    /** Gives the bytes of a file. */
    interface Content {
        InputStream open() throws IOException;
    }

    /** Gives the items of a folder by their names. A folder on a disk is read only when it is asked. */
    interface Listing {
        SortedMap<String, Item> list() throws IOException;
    }

    /** @param modifiedMillis 0 in an archive */
    record File(long bytes, Mode mode, long modifiedMillis, Content content) implements Item {

        static File ofText(String text) {
            byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
            return new File(bytes.length, Mode.PLAIN, 0, () -> new ByteArrayInputStream(bytes));
        }
    }

    record Folder(Listing listing) implements Item {

        /** One in memory, whose listing is that map itself. */
        static Folder of(SortedMap<String, Item> items) {
            return new Folder(() -> items);
        }
    }

    record Link(String target) implements Item {

        /** Tools differ in the slashes that they keep. */
        public Link {
            target = target.replaceAll("/+", "/").replaceFirst("(?<=.)/$", "");
        }
    }

    /** A socket, a pipe or a device. */
    record Special() implements Item {}
}
