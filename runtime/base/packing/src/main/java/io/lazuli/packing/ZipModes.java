package io.lazuli.packing;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;

/** The names of a zip file's symbolic links and executable files. The content of a link's entry is its target. */
public record ZipModes(Set<String> links, Set<String> executables) {

    public static ZipModes read(Path zip) throws IOException {
        ZipModes modes = new ZipModes(new HashSet<>(), new HashSet<>());
        try (ZipDirectory directory = new ZipDirectory(zip)) {
            for (ZipDirectory.Entry entry = directory.next(); entry != null; entry = directory.next()) {
                String name = new String(entry.name(), StandardCharsets.UTF_8);
                if ((entry.mode() & ZipDirectory.TYPE_MASK) == ZipDirectory.TYPE_LINK) {
                    modes.links.add(name);
                } else if ((entry.mode() & ZipDirectory.OWNER_EXECUTE) != 0 && !name.endsWith("/")) {
                    modes.executables.add(name);
                }
            }
        }
        return modes;
    }

    public boolean isLink(String name) {
        return links.contains(name);
    }

    public boolean isExecutable(String name) {
        return executables.contains(name);
    }
}
