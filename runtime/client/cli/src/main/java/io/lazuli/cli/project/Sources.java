package io.lazuli.cli.project;

import io.lazuli.cli.terminal.CliException;
import java.io.IOException;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A Maven project's sources at one moment. Polled, because shared folders send no notifications. */
public record Sources(Path project, Map<Path, Fingerprint> files) {
    private static final long POLL_MILLIS = 200;
    /** A file that never stops changing delays a build by so many polls. */
    private static final int MAX_SETTLING_POLLS = 10;
    private static final int MAX_DEPTH = 64;
    static final Pattern OF_EDITORS = Pattern.compile(".*~|\\..*\\.sw.|\\.?#.*|\\.DS_Store");

    /** The metadata that detect a change of a file. */
    public record Fingerprint(FileTime modified, long bytes) {}

    public static Sources of(Path project) {
        return new Sources(project,
                fingerprints(Stream.of("pom.xml", "src", "Procfile", "service.conf").map(project::resolve).toList()));
    }

    /** Of the files at these paths or below them. A path need not exist. */
    static Map<Path, Fingerprint> fingerprints(List<Path> tops) {
        Map<Path, Fingerprint> files = new HashMap<>();
        SimpleFileVisitor<Path> visitor = new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) {
                return directory.endsWith("node_modules") ? FileVisitResult.SKIP_SUBTREE : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                if (!OF_EDITORS.matcher(file.getFileName().toString()).matches()) {
                    files.put(file, new Fingerprint(attributes.lastModifiedTime(), attributes.size()));
                }
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException goneMeanwhile) {
                return FileVisitResult.CONTINUE;
            }
        };
        for (Path top : tops) {
            try {
                Files.walkFileTree(top, Set.of(FileVisitOption.FOLLOW_LINKS), MAX_DEPTH, visitor);
            } catch (IOException e) {
                throw new CliException("cannot watch " + top + ": " + e);
            }
        }
        return files;
    }

    /** Whether the folder itself names the roles, and is deployed in place of the jar. */
    boolean declareRoles() {
        return Stream.of("service.conf", "Procfile").map(project::resolve).anyMatch(files::containsKey);
    }

    /** The files that were added, edited or deleted. */
    List<Path> changedSince(Sources before) {
        return Stream.concat(files.keySet().stream(), before.files.keySet().stream()).distinct()
                .filter(file -> !Objects.equals(files.get(file), before.files.get(file))).sorted().toList();
    }

    /** Waits until the files differ from these and have come to rest. */
    public Sources awaitChange() throws InterruptedException {
        Sources now = of(project);
        while (now.equals(this)) {
            now = later();
        }
        Sources before = this;
        for (int poll = 0; poll < MAX_SETTLING_POLLS && !now.equals(before); poll++) {
            before = now;
            now = later();
        }
        return now;
    }

    /** Maven goes on packing resources and libraries that were removed, and overlooks a file that became older. */
    public boolean needsCleanAfter(Sources before) {
        Path pom = project.resolve("pom.xml");
        return !Objects.equals(files.get(pom), before.files.get(pom)) || before.files.entrySet().stream().anyMatch(old -> {
            Fingerprint now = files.get(old.getKey());
            return now == null || now.modified().compareTo(old.getValue().modified()) < 0;
        });
    }

    private Sources later() throws InterruptedException {
        Thread.sleep(POLL_MILLIS);
        return of(project);
    }
}
