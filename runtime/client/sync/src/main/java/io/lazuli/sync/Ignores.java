package io.lazuli.sync;

import io.lazuli.kernel.config.TextEncoding;
import io.lazuli.packing.IgnoreRule;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Stream;

/** The names that are left alone on both sides. The last pattern that matches decides, and a folder takes all below it along. */
final class Ignores {

    static final String FILE = ".syncignore";

    private static final int MAX_FILE_BYTES = 1 << 20;
    private static final List<String> DEFAULTS = List.of("*~", ".*.sw[a-px]", ".#*", "\\#*#", "~$*", "~*.tmp", ".~lock.*#",
            ".goutputstream-*", "*.kate-swp", "*___jb_tmp___", "*___jb_old___", "*.crdownload", "*.part", ".DS_Store",
            "Thumbs.db", "/.Trash-*/", "/.Trashes/", "/.Spotlight-V100/", "/.fseventsd/", "/lost+found/");

    private final List<String> lines;
    private final List<IgnoreRule> rules;
    /** A folder that is known not to be ignored. Most names follow another of the same folder. */
    private volatile String admittedFolder = "";

    private Ignores(List<String> lines, List<IgnoreRule> rules) {
        this.lines = lines;
        this.rules = rules;
    }

    /** A file of patterns that cannot be read is an error, since without it private files would be sent. */
    static Ignores read(Path root, List<String> more) throws IOException {
        String text;
        try (var in = Files.newInputStream(root.resolve(FILE))) {
            byte[] bytes = in.readNBytes(MAX_FILE_BYTES + 1);
            if (bytes.length > MAX_FILE_BYTES) {
                throw new IOException("it is longer than " + MAX_FILE_BYTES + " bytes");
            }
            text = TextEncoding.decode(bytes);
            if (text.contains("\uFFFD")) {
                throw new IOException("it has bytes that are no UTF-8; save it as UTF-8");
            }
        } catch (NoSuchFileException none) {
            text = "";
        } catch (IOException e) {
            throw new IOException("cannot read " + root.resolve(FILE) + ": " + LocalFolder.reason(e), e);
        }
        List<String> lines = Stream.of(DEFAULTS.stream(), text.lines(), more.stream()).flatMap(part -> part).toList();
        LongAdder steps = new LongAdder();
        return new Ignores(lines, lines.reversed().stream().flatMap(line -> IgnoreRule.parse(line, 0, steps).stream()).toList());
    }

    List<String> lines() {
        return lines;
    }

    boolean has(String name, boolean folder) {
        List<String> parts = List.of(SyncPaths.bare(name).split("/", -1));
        String parent = SyncPaths.parent(name);
        for (int depth = parent.equals(admittedFolder) ? parts.size() : 1; depth <= parts.size(); depth++) {
            for (IgnoreRule rule : rules) {
                if (rule.matches(parts.subList(0, depth), folder || depth < parts.size())) {
                    if (!rule.negated()) {
                        return true;
                    }
                    break;
                }
            }
        }
        admittedFolder = parent;
        return false;
    }
}
