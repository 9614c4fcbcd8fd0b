package io.lazuli.host.container;

import static io.lazuli.host.container.ContainerShell.quote;

import io.lazuli.host.StartFailure;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/** Reads the mounted files of an image before any of its code runs. No link leads out of them. For one thread; blocks. */
record ImageRoot(ContainerShell shell, String directory) {

    /** As in Linux. */
    private static final int MAX_LINKS = 40;
    private static final int MAX_FILE_BYTES = 1 << 20;
    private static final String FAILURE = "the image cannot be read";

    /** The start of a regular file; empty if there is none. */
    String read(String path) throws IOException {
        return shell.run(FAILURE, print(path));
    }

    boolean exists(String path) throws IOException {
        return !shell.run(FAILURE, "if [ -e " + quote(directory + resolve(path)) + " ]; then echo yes; fi").isEmpty();
    }

    /** The command that prints the same. */
    String print(String path) throws IOException {
        String file = quote(directory + resolve(path));
        return "if [ -f " + file + " ]; then head -c " + MAX_FILE_BYTES + " " + file + "; fi";
    }

    /** The same path without links and dots, as the container would resolve it. It need not exist. The root is empty. */
    String resolve(String path) throws IOException {
        Deque<String> left = new ArrayDeque<>(List.of(path.split("/")));
        String resolved = "";
        int links = 0;
        while (!left.isEmpty()) {
            String name = left.pop();
            if (name.equals("..")) {
                resolved = resolved.substring(0, Math.max(0, resolved.lastIndexOf('/')));
            } else if (!name.isEmpty() && !name.equals(".")) {
                String target = targetOf(resolved + "/" + name);
                if (target.isEmpty()) {
                    resolved += "/" + name;
                } else if (++links > MAX_LINKS) {
                    throw new StartFailure(StartFailure.Kind.LASTING,
                            "'" + ContainerShell.printable(path) + "' of the image leads through too many links");
                } else {
                    resolved = target.startsWith("/") ? "" : resolved;
                    List.of(target.split("/")).reversed().forEach(left::push);
                }
            }
        }
        return resolved;
    }

    /** Empty unless it is a link. */
    private String targetOf(String path) throws IOException {
        String file = quote(directory + path);
        return shell.run(FAILURE, "if [ -L " + file + " ]; then readlink -n " + file + "; fi");
    }
}
