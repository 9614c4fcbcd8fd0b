package io.lazuli.host.unsaved;

import io.lazuli.spec.instance.InstanceKey;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a search must know of one run. It is also kept in a file, for the start after the node was killed.
 *
 * @param home of its sandbox, or the upper layer of its image
 * @param unpacked the package, if the working directory has its files
 * @param volumes their paths
 * @param imageStartedSeconds by the clock of files; empty without an image
 */
record WatchedRun(InstanceKey key, String project, long tenure, Path directory, Optional<Path> home, Optional<Path> unpacked,
        boolean hasSecrets, List<String> volumes, Optional<Long> imageStartedSeconds) {

    /** No path has it. */
    private static final String SEPARATOR = "\0";
    private static final int FIXED_FIELDS = 7;

    /** @throws IllegalArgumentException if the text is damaged */
    static WatchedRun parse(String text) {
        List<String> fields = List.of(text.split(SEPARATOR, -1));
        if (fields.size() < FIXED_FIELDS) {
            throw new IllegalArgumentException("it is incomplete");
        }
        boolean isImage = fields.size() >= FIXED_FIELDS + 2 && fields.get(fields.size() - 2).isEmpty();
        return new WatchedRun(InstanceKey.parse(fields.get(0)), fields.get(1), Long.parseLong(fields.get(2)),
                Path.of(fields.get(3)), pathOf(fields.get(4)), pathOf(fields.get(5)), Boolean.parseBoolean(fields.get(6)),
                fields.subList(FIXED_FIELDS, fields.size() - (isImage ? 2 : 0)),
                isImage ? Optional.of(Long.parseLong(fields.getLast())) : Optional.empty());
    }

    private static Optional<Path> pathOf(String field) {
        return field.isEmpty() ? Optional.empty() : Optional.of(Path.of(field));
    }

    /** An empty field parts the start of an image from the volumes. */
    String format() {
        Stream<String> fixed = Stream.of(key.toString(), project, Long.toString(tenure), directory.toString(),
                home.map(Path::toString).orElse(""), unpacked.map(Path::toString).orElse(""), Boolean.toString(hasSecrets));
        return Stream.concat(fixed, volumes.stream()).collect(Collectors.joining(SEPARATOR))
                + imageStartedSeconds.map(seconds -> SEPARATOR + SEPARATOR + seconds).orElse("");
    }

    /** Those that the sweep after the run removes. */
    Stream<Path> workDirectories() {
        return Stream.concat(Stream.of(directory), home.map(Path::getParent).stream());
    }
}
