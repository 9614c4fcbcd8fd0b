package io.lazuli.host.program;

import static io.lazuli.kernel.config.ShellQuoting.quote;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;

/**
 * An overlay file system that only the processes of one run see. It is mounted on the directory that also takes their writes, so
 * the node finds those where it would find them in a copy. It goes away with the last of the processes.
 *
 * <p>Root needs only a mount namespace. Another user is root of a user namespace while it mounts, and gets its own ids back in a
 * second one, without capabilities. There the kernel needs {@code userxattr}, which rules out {@code redirect_dir}: renaming a
 * directory of the tree fails with {@code EXDEV}. Each step uses {@code exec}, so pid, signals and exit code are the command's.
 *
 * @param tree is never written
 * @param scratch an empty directory for the kernel, on the file system of {@code directory}
 * @param binds the directories that are mounted on top
 */
record Overlay(Path tree, Path directory, Path scratch, List<Bind> binds) {

    record Bind(Path source, Path point, boolean readOnly) {

        private String commands() {
            String target = quote(point.toString());
            return "mount -n --bind " + quote(source.toString()) + " " + target + " && "
                    + (readOnly ? "mount -n -o remount,bind,ro " + target + " && " : "");
        }
    }

    private static final String NAME = "lazuli-overlay";
    /**
     * Descriptors stand for the paths, which may contain commas and colons. Without {@code volatile} the end of each run would
     * sync the node's whole disk.
     */
    private static final String MOUNT = """
            layers=lowerdir=/proc/self/fd/3,upperdir=/proc/self/fd/4,workdir=/proc/self/fd/5
            mount -n -t overlay -o "$layers,volatile,$4" lazuli "$2" 3<"$1" 4<"$2" 5<"$3" && cd "$2" && shift 4 &&
            """;
    private static final String UNSHARE = """
            mount=$1 tree=$2 directory=$3 scratch=$4 user=$(id -u)
            shift 4
            if [ "$user" = 0 ]; then
                as= option=redirect_dir=on
            else
                as=--map-root-user option=userxattr
                set -- unshare --map-user="$user" --map-group="$(id -g)" "$@"
            fi
            exec unshare $as --mount --propagation slave /bin/sh -c "$mount" "$0" "$tree" "$directory" "$scratch" $option "$@"
            """;

    Overlay(Path tree, Path directory, Path scratch) {
        this(tree, directory, scratch, List.of());
    }

    Overlay with(List<Bind> otherBinds) {
        return new Overlay(tree, directory, scratch, otherBinds);
    }

    /** The words that run the command after them in the overlay. */
    List<String> prefix() {
        String mount = binds.stream().map(Bind::commands).collect(Collectors.joining("", MOUNT, "exec \"$@\""));
        return List.of("/bin/sh", "-c", UNSHARE, NAME, mount, tree.toString(), directory.toString(), scratch.toString());
    }
}
