package io.lazuli.packing;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Follows the symbolic links of a package as the kernel does after unpacking. Pure. */
public final class Links {

    /** As Linux. */
    private static final int MAX_HOPS = 40;
    private static final int MAX_PATH_CHARS = 4_095;
    private static final int MAX_STEPS = 1_000;

    private Links() {}

    /**
     * The path without links, dots and double slashes; "" is the package's top. It need not exist. Empty if the way there leads
     * out of the package, even for one step, or never ends.
     *
     * @param targets gives the target of the link at a path, or null if no link is there
     */
    public static Optional<String> resolve(String path, Function<String, String> targets) {
        Deque<String> ahead = new ArrayDeque<>(List.of(path.split("/")));
        String here = "";
        int hops = 0;
        for (int steps = 0; !ahead.isEmpty(); steps++) {
            String name = ahead.removeFirst();
            if (steps == MAX_STEPS || here.length() > MAX_PATH_CHARS || (name.equals("..") && here.isEmpty())) {
                return Optional.empty();
            }
            if (name.equals("..")) {
                here = here.substring(0, Math.max(0, here.lastIndexOf('/')));
            } else if (!name.isEmpty() && !name.equals(".")) {
                String next = here.isEmpty() ? name : here + "/" + name;
                String target = targets.apply(next);
                if (target == null) {
                    here = next;
                } else if (target.isEmpty() || target.startsWith("/") || target.contains("\0") || ++hops > MAX_HOPS) {
                    return Optional.empty();
                } else {
                    List.of(target.split("/")).reversed().forEach(ahead::addFirst);
                }
            }
        }
        return path.startsWith("/") ? Optional.empty() : Optional.of(here);
    }

    public static boolean leaves(String link, Function<String, String> targets) {
        return resolve(link, targets).isEmpty();
    }
}
