package io.lazuli.host.container;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An entrypoint that is known to start the services of its image, whatever command follows it.
 *
 * @param supervisor the name by which people know it
 * @param rest the words of the entrypoint that the supervisor would run as the start of the command
 */
public record ServiceEntrypoint(String supervisor, List<String> rest) {

    /** The files of an image. Paths are absolute. */
    public interface ImageFiles {

        /** The same path without links. It need not exist. */
        String resolve(String path) throws IOException;

        boolean exists(String path) throws IOException;
    }

    /** They only reap processes and forward signals. */
    private static final Set<String> REAPERS = Set.of("tini", "tini-static", "docker-init", "dumb-init", "catatonit");
    /** The options of tini and dumb-init that take a value. */
    private static final Set<String> REAPER_OPTIONS_WITH_VALUE = Set.of("-p", "-e", "-r", "--rewrite");
    private static final Set<String> SHELLS = Set.of("sh", "bash");
    /** The shell form of {@code ENTRYPOINT}, if it is one command of plain words. */
    private static final Pattern PLAIN_COMMAND = Pattern.compile(" *(?:exec +)?([\\w/][\\w/.:=, -]*)");
    /** They run no command behind their services. */
    private static final Set<String> SUPERVISORS =
            Set.of("supervisord", "s6-svscan", "runsvdir", "runsvdir-start", "runsvinit", "systemd");
    /** Version 3 has the first two, and the versions before it have the last. */
    private static final List<String> S6_OVERLAY_FILES =
            List.of("/package/admin/s6-overlay", "/etc/s6-overlay", "/etc/s6/init/init-stage1");

    /** Empty for any other entrypoint, also for a script that ends in a supervisor. Blocks while it reads the files. */
    public static Optional<ServiceEntrypoint> of(List<String> entrypoint, ImageFiles files) throws IOException {
        if (entrypoint.isEmpty()) {
            return Optional.empty();
        }
        String program = entrypoint.getFirst();
        String name = fileName(program);
        List<String> arguments = entrypoint.subList(1, entrypoint.size());
        if (REAPERS.contains(name)) {
            return of(withoutOptions(arguments), files);
        }
        if (SHELLS.contains(name) && arguments.size() == 2 && arguments.getFirst().equals("-c")) {
            Matcher text = PLAIN_COMMAND.matcher(arguments.getLast());
            // The shell passes no command on, so the rest is the server.
            return !text.matches() ? Optional.empty() : of(List.of(text.group(1).split(" +")), files)
                    .map(found -> new ServiceEntrypoint(found.supervisor(), List.of()));
        }
        if (name.equals("my_init")) {
            return arguments.contains("--skip-runit") ? Optional.empty() : Optional.of(new ServiceEntrypoint(
                    name, arguments.stream().dropWhile(word -> !word.equals("--")).skip(1).toList()));
        }
        if (program.equals("/init") && hasS6Overlay(files)) {
            return Optional.of(new ServiceEntrypoint("s6-overlay", arguments));
        }
        // Such as /sbin/init, which is a link to systemd or to something else.
        String known = SUPERVISORS.contains(name) || !program.startsWith("/") ? name : fileName(files.resolve(program));
        return Optional.of(known).filter(SUPERVISORS::contains).map(found -> new ServiceEntrypoint(found, List.of()));
    }

    private static boolean hasS6Overlay(ImageFiles files) throws IOException {
        for (String path : S6_OVERLAY_FILES) {
            if (files.exists(path)) {
                return true;
            }
        }
        return false;
    }

    private static List<String> withoutOptions(List<String> words) {
        int first = 0;
        while (first < words.size() && words.get(first).startsWith("-")) {
            first += REAPER_OPTIONS_WITH_VALUE.contains(words.get(first)) ? 2 : 1;
        }
        return words.stream().skip(first).toList();
    }

    private static String fileName(String path) {
        return path.substring(path.lastIndexOf('/') + 1);
    }
}
