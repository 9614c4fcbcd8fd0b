package io.lazuli.host.site;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.zip.ZipEntry;
import org.apache.commons.compress.archivers.zip.UnixStat;
import org.apache.commons.compress.archivers.zip.Zip64Mode;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipArchiveOutputStream;

/** Builds the package of a site. */
public final class SiteZip {

    private final Map<ZipArchiveEntry, String> entries = new LinkedHashMap<>();

    public SiteZip file(String name, String text) {
        return add(name, text, ZipEntry.DEFLATED, UnixStat.FILE_FLAG);
    }

    public SiteZip stored(String name, String text) {
        return add(name, text, ZipEntry.STORED, UnixStat.FILE_FLAG);
    }

    public SiteZip link(String name, String target) {
        return add(name, target, ZipEntry.DEFLATED, UnixStat.LINK_FLAG);
    }

    private SiteZip add(String name, String text, int method, int type) {
        ZipArchiveEntry entry = new ZipArchiveEntry(name);
        entry.setMethod(method);
        entry.setUnixMode(type | UnixStat.DEFAULT_FILE_PERM);
        entries.put(entry, text);
        return this;
    }

    public Path write(Path file) throws IOException {
        return write(file, Zip64Mode.Never, "");
    }

    Path write(Path file, Zip64Mode zip64, String comment) throws IOException {
        try (ZipArchiveOutputStream out = new ZipArchiveOutputStream(file)) {
            out.setUseZip64(zip64);
            out.setComment(comment);
            for (Map.Entry<ZipArchiveEntry, String> entry : entries.entrySet()) {
                out.putArchiveEntry(entry.getKey());
                out.write(entry.getValue().getBytes(UTF_8));
                out.closeArchiveEntry();
            }
        }
        return file;
    }
}
