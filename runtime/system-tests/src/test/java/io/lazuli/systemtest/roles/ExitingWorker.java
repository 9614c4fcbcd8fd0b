package io.lazuli.systemtest.roles;

import io.lazuli.role.RoleContext;
import io.lazuli.role.WorkerRole;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.jar.JarOutputStream;
import java.util.zip.ZipEntry;

/**
 * Role code for {@link NodeExitIT}: calls {@code System.exit} as long as there is a file {@code exit} in its directory.
 */
public final class ExitingWorker implements WorkerRole {

    private static final Duration PAUSE = Duration.ofMillis(50);

    @Override
    public void run(RoleContext context) throws IOException, InterruptedException {
        Path directory = Path.of(context.setting("directory"));
        while (context.pause(PAUSE)) {
            if (Files.exists(switchIn(directory))) {
                Files.writeString(exitsIn(directory), ProcessHandle.current().pid() + "\n",
                        StandardOpenOption.CREATE, StandardOpenOption.APPEND);
                System.exit(0);
            }
        }
    }

    /** While it exists, the worker exits. */
    static Path switchIn(Path directory) {
        return directory.resolve("exit");
    }

    /** The processes in which the worker has called exit, a line for each. */
    static List<Long> exits(Path directory) throws IOException {
        Path exits = exitsIn(directory);
        return Files.exists(exits) ? Files.readAllLines(exits).stream().map(Long::valueOf).toList() : List.of();
    }

    private static Path exitsIn(Path directory) {
        return directory.resolve("exits");
    }

    /** Writes the role package: one instance, inside of its node. */
    static Path writePackage(Path jar) throws IOException {
        String name = ExitingWorker.class.getName();
        String classFile = name.replace('.', '/') + ".class";
        try (OutputStream file = Files.newOutputStream(jar); JarOutputStream entries = new JarOutputStream(file);
                var code = ExitingWorker.class.getClassLoader().getResourceAsStream(classFile)) {
            entries.putNextEntry(new ZipEntry("META-INF/lazuli/service.conf"));
            entries.write("""
                    roles.worker {
                      class = %s
                      kind = worker
                      instances = 1
                      isolation = node
                      stop-timeout = 1 s
                      required-settings = [directory]
                    }
                    """.formatted(name).getBytes(StandardCharsets.UTF_8));
            entries.putNextEntry(new ZipEntry(classFile));
            code.transferTo(entries);
        }
        return jar;
    }
}
