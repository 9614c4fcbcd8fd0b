package io.lazuli.host.unsaved;

import io.lazuli.host.ids.IdSpace;
import io.lazuli.kernel.ids.SystemTool;
import io.lazuli.spec.agent.UnsavedSearch;
import io.lazuli.spec.instance.InstanceKey;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Scanner;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Searches what a run of an image has written. Those files may be private to other ids, so {@code find} lists them in the
 * {@link IdSpace}. It opens no file and follows no link. Blocks.
 */
final class UpperLayerSearch {

    private static final Logger LOG = LoggerFactory.getLogger(UpperLayerSearch.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(15);
    /** It bounds the length of a path. */
    private static final int MAX_DEPTH = 64;
    private static final String TOO_DEEP = MAX_DEPTH + " d ";
    private static final String FORMAT = "%d %y %s %Ts %Cs /%P\\0";
    /** Empty files are mount points and marks. */
    private static final Pattern FILE = Pattern.compile("(?s)\\d+ f [1-9]\\d* (-?\\d{1,18}) (-?\\d{1,18}) (/.+)");

    private UpperLayerSearch() {}

    static UnsavedSearch.Finding run(InstanceKey key, Path upper, ImageLayout layout, BooleanSupplier overdue) {
        FoundPaths found = new FoundPaths();
        try {
            return found.toFinding(key, Files.notExists(upper) || search(upper, layout, overdue, found));
        } catch (IOException e) {
            LOG.info("Cannot tell all files that {} has written: {}", key, e.toString());
            return found.toFinding(key, false);
        }
    }

    /** Returns whether it has seen all. */
    private static boolean search(Path upper, ImageLayout layout, BooleanSupplier overdue, FoundPaths found) throws IOException {
        try (SystemTool find = new SystemTool(command(upper), TIMEOUT)) {
            Scanner entries = new Scanner(find.process().getInputStream(), StandardCharsets.UTF_8).useDelimiter("\0");
            boolean complete = true;
            for (int count = 0; entries.hasNext(); count++) {
                if (count > WrittenFiles.MAX_ENTRIES || overdue.getAsBoolean()) {
                    return false;
                }
                String entry = entries.next();
                Matcher file = FILE.matcher(entry);
                if (entry.startsWith(TOO_DEEP) || entry.length() > 2 * WrittenFiles.MAX_PATH_CHARS) {
                    complete = false;
                } else if (file.matches()) {
                    layout.placeOf(file.group(3), Long.parseLong(file.group(1)), Long.parseLong(file.group(2)))
                            .ifPresent(found::add);
                }
            }
            find.finish();
            return complete;
        }
    }

    /** Its complaints are dropped, because names may contain secrets. */
    private static List<String> command(Path upper) throws IOException {
        List<String> words = new ArrayList<>(IdSpace.get().enter());
        words.addAll(List.of("/bin/sh", "-c", "cd \"$0\" && exec find . \"$@\" 2>/dev/null", upper.toString(),
                "-ignore_readdir_race", "-maxdepth", Integer.toString(MAX_DEPTH)));
        ImageLayout.SYSTEM_DIRECTORIES.forEach(directory -> words.addAll(List.of("-path", "." + directory, "-prune", "-o")));
        words.addAll(List.of("-printf", FORMAT));
        return words;
    }
}
