package io.lazuli.host.container;

import static io.lazuli.host.container.ContainerShell.quote;

import io.lazuli.host.StartFailure;
import io.lazuli.host.ids.IdSpace;
import io.lazuli.host.image.UnpackedImage;
import io.lazuli.net.client.TrustFiles;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.role.ImageOptions;
import io.lazuli.spec.role.TmpfsOptions;
import io.lazuli.spec.role.VolumeMount;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Mounts the files of one container. The mounts exist only in the namespace of its shell. For one thread; blocks. */
public final class ContainerFiles implements ServiceEntrypoint.ImageFiles {

    /** As a container sees them. */
    public static final TrustFiles TRUST = new TrustFiles(Path.of("/.lazuli/trust"));
    /**
     * Gets a private tmpfs, and is the shell's working directory. The image's ids cannot enter the data directory, so all is
     * mounted here first. Every machine has this path, and keeps no data or programs below it.
     */
    static final String STAGE = "/dev/pts";
    static final String ROOT = STAGE + "/root";
    /** Only its bind gets flags such as {@code noexec}. Here they would be locked, and buildah changes them for secrets. */
    static final String SHARED_MEMORY = STAGE + "/shm";

    private static final String IMAGE_ROOTS = "/etc/ssl/certs/ca-certificates.crt";
    private static final String CGROUPS = "/sys/fs/cgroup";
    private static final int MAX_HOSTNAME_CHARS = 63;
    /** Runtimes such as Java and Node.js take the zone's name from the part of a link after {@code zoneinfo}. */
    private static final String ZONES = "/.lazuli/zoneinfo/";
    /** All rendered files together. It is half of the stage. */
    private static final int MAX_RENDERED_BYTES = 8 << 20;

    private final ContainerShell shell;
    private final ImageRoot root;
    private final Path directory;
    private final IdSpace ids = IdSpace.get();
    private final ImageUser user;
    private final String hostname;
    private final Map<String, String> binds = new HashMap<>();
    private final MountPoints points;
    /** The folders of the package by the paths of the volumes that begin with them. */
    private final Map<String, String> firstContents = new HashMap<>();
    private int staged;
    private long renderedBytes;

    /** @param directory the run's; it is empty */
    ContainerFiles(ContainerShell shell, Path directory, UnpackedImage image, InstanceKey key, ImageOptions options,
            List<String> ownNames, InetAddress address, String resolverConfiguration) throws IOException {
        this.shell = shell;
        this.points = new MountPoints(shell, binds);
        this.root = new ImageRoot(shell, ROOT);
        this.directory = directory;
        String name = key.role() + "-" + key.index();
        this.hostname = name.substring(Math.max(0, name.length() - MAX_HOSTNAME_CHARS));
        String hosts = Stream.concat(Stream.of(hostname), ownNames.stream())
                .map(own -> address.getHostAddress() + "\t" + own + "\n")
                .collect(Collectors.joining("", "127.0.0.1\tlocalhost\n", ""));
        shell.run("its files cannot be prepared",
                "mount -n -t tmpfs -o mode=755,size=16m,nosuid,nodev stage " + STAGE, "cd " + STAGE,
                "mkdir root sys " + quote(upper()) + " " + quote(directory.resolve("work")),
                write("hosts", hosts + "::1\tip6-localhost ip6-loopback\n"), write("hostname", hostname + "\n"),
                write("resolv.conf", resolverConfiguration),
                "chown " + owner(0, 0) + " hosts hostname resolv.conf " + quote(upper()),
                // The kernel refuses a sysfs if parts of the node's own are hidden. Most programs do without it.
                "{ mount -n -t sysfs -o ro,nosuid,nodev,noexec sysfs sys || mkdir -p ." + CGROUPS + "; }");
        binds.put("/sys", STAGE + "/sys");
        mountLayers(image.layers());
        this.user = ImageUser.of(ImageLaunch.firstGiven(options.process().user(), image.config().user()),
                root.read("/etc/passwd"), root.read("/etc/group"));
    }

    private String write(String name, String text) {
        binds.put("/etc/" + name, STAGE + "/" + name);
        return "printf %s " + quote(text) + " >" + name;
    }

    /**
     * The options have no full paths, so they need no escapes and fit into a page. Only the older system call takes so long an
     * option. Without {@code volatile} the end of a run would sync the whole disk.
     */
    private void mountLayers(List<Path> layers) throws IOException {
        String lower = lowerDirectories(layers);
        shell.run("its layers cannot be mounted; that needs Linux 5.11, and a data directory on ext4, XFS or the like",
                "cd " + quote(layers.getFirst().getParent()),
                "LIBMOUNT_FORCE_MOUNT2=always mount -n -t overlay -o userxattr,volatile,lowerdir=" + quote(lower)
                        + ",upperdir=/proc/self/fd/3/upper,workdir=/proc/self/fd/3/work overlay " + ROOT
                        + " 3<" + quote(directory),
                "cd " + STAGE);
    }

    private static String lowerDirectories(List<Path> layers) {
        return layers.reversed().stream().map(layer -> layer.getFileName().toString()).collect(Collectors.joining(":"));
    }

    /** It has what the container writes outside of volumes. */
    public Path upper() {
        return directory.resolve("upper");
    }

    /** The variables that describe the container. */
    public Map<String, String> variables() {
        return Map.of("HOSTNAME", hostname, "HOME", user.home());
    }

    /** Shows a copy of the node's roots as {@link #TRUST}, with the image's own in the bundle. */
    public void trust(TrustFiles ofNode) throws IOException {
        shell.run("the cloud's certificates cannot be copied", "cp -RL " + quote(ofNode.directory().toAbsolutePath()) + " trust",
                "chmod -R a+rX trust", root.print(IMAGE_ROOTS) + " >>trust/" + TRUST.bundle().getFileName());
        binds.put(TRUST.directory().toString(), STAGE + "/trust");
    }

    /** Shows a file or directory of an unpacked package, whose links stay inside it, to all users. */
    public void mountReadOnly(String path, Path tree, String inPackage) throws IOException {
        String source = quote(tree.toAbsolutePath() + "/" + inPackage);
        String point = stage(path);
        shell.run("'" + inPackage + "' of the package cannot be mounted",
                "if [ -d " + source + " ]; then chmod -R a+rX " + source + " && mkdir " + point
                        + "; else true >" + point + "; fi",
                "mount -n --bind " + source + " " + point, "mount -n -o remount,bind,ro " + point);
        points.note(point, MountPoints.Kind.FOLDER);
    }

    /** Shows the files of another image, read-only. An empty top layer opens it to all users, and an overlay needs two. */
    public void mountImage(String path, UnpackedImage image) throws IOException {
        String point = stage(path);
        String top = point + "-top";
        shell.run(path + " cannot be mounted", "mkdir -m 755 " + point + " " + top,
                "cd " + quote(image.layers().getFirst().getParent()),
                "LIBMOUNT_FORCE_MOUNT2=always mount -n -t overlay -o ro,nosuid,userxattr,lowerdir=" + top + ":"
                        + quote(lowerDirectories(image.layers())) + " overlay " + point,
                "cd " + STAGE);
    }

    /** Shows a read-only file that has secrets. It exists only in the stage, and passes no other process on its way there. */
    public void mountRendered(String path, byte[] content, boolean executable) throws IOException {
        renderedBytes += content.length;
        if (renderedBytes > MAX_RENDERED_BYTES) {
            throw refusal(path, "the files with secrets have more than " + MAX_RENDERED_BYTES + " bytes together");
        }
        String point = stage(path);
        Files.write(ContainerShell.outside(shell.handle(), point), content);
        shell.run("a file with secrets cannot be mounted", "chmod " + (executable ? "755 " : "644 ") + point,
                "chown " + owner(0, 0) + " " + point, "mount -n --bind " + point + " " + point,
                "mount -n -o remount,bind,ro " + point);
    }

    /**
     * Replaces the image's {@code /etc/localtime} itself, because a mount would follow a link there and cover the file of another
     * zone. To be called before the package's files are mounted.
     */
    public void setTimeZone(NodeTimeZone zone) throws IOException {
        String etc = quote(ROOT + root.resolve("/etc"));
        Files.write(ContainerShell.outside(shell.handle(), STAGE + "/localtime"), zone.rules());
        binds.put(ZONES + zone.name(), STAGE + "/localtime");
        shell.run("its time zone cannot be set", write("timezone", zone.name() + "\n"), "chmod 644 localtime",
                "if [ ! -d " + etc + " ]; then mkdir -p " + etc + " && chown " + owner(0, 0) + " " + etc + "; fi",
                "rm -rf " + etc + "/localtime " + etc + "/timezone",
                "ln -s " + quote(ZONES + zone.name()) + " " + etc + "/localtime",
                "chown -h " + owner(0, 0) + " localtime timezone " + etc + "/localtime");
    }

    /** Lets the volume at this path begin with a folder of an unpacked package, if it is new. */
    public void setFirstContent(String path, Path tree, String inPackage) {
        firstContents.put(path, tree.toAbsolutePath() + "/" + inPackage);
    }

    /** Fills the empty directory of a new volume with files of the node's user. Returns false if it has no first content. */
    public boolean copyFirstContent(VolumeMount mount, Path volume) throws IOException {
        String folder = firstContents.get(mount.path());
        if (folder != null) {
            String target = quote(volume.toAbsolutePath());
            shell.run("volume '" + mount.name() + "' cannot be filled from the package",
                    "cp -a " + quote(folder) + "/. " + target, "chmod -R a+rX " + target);
        }
        return folder != null;
    }

    /** Gives the directory of a volume to the owner of the image's, or else to a user who writes. Root takes nothing. */
    public void claim(VolumeMount mount, Path volume) throws IOException {
        String source = quote(ROOT + mountPoint(mount.path()));
        String target = quote(volume.toAbsolutePath());
        shell.run("the owner of volume '" + mount.name() + "' cannot be set",
                "if [ -d " + source + " ] && [ \"$(stat -c %u " + source + ")\" -gt " + ids.inside(0) + " ];"
                        + " then chown --reference=" + source + " " + target + "; else "
                        + (takes(mount) ? "chown " + owner(user.uid(), user.gid()) + " " + target : ":") + "; fi");
    }

    private boolean takes(VolumeMount mount) {
        return ids.hasSubordinateIds() && user.uid() != 0 && !mount.readOnly();
    }

    /** Fills the empty directory of a new volume with its first content, or else with what the image has at its path. */
    public void seed(VolumeMount mount, Path volume) throws IOException {
        if (copyFirstContent(mount, volume)) {
            claim(mount, volume);
            adoptFilesOfNode(volume);
            return;
        }
        String source = quote(ROOT + mountPoint(mount.path()));
        String target = quote(volume.toAbsolutePath());
        shell.run("volume '" + mount.name() + "' cannot be filled from the image",
                "if [ -d " + source + " ]; then cp -a " + source + "/. " + target + "; elif [ -e " + source + " ];"
                        + " then echo 'the image has a file at its path; a volume is a directory, so name the one above'; false;"
                        + " else chmod 755 " + target + "; fi");
    }

    /**
     * Lets a member of a group give a shared volume its first files, or else the owner of its directory. A directory of root that
     * is empty replaces no other owner, and a volume that is nobody's goes to a user who writes and is not root.
     *
     * @param empty whether the volume is new, and has no files yet
     */
    public void offer(VolumeMount mount, Path volume, boolean empty) throws IOException {
        String source = quote(ROOT + mountPoint(mount.path()));
        String target = quote(volume.toAbsolutePath());
        shell.run("volume '" + mount.name() + "' cannot be filled from the image",
                "if " + empty + " && [ -d " + source + " ]; then if [ -O " + target + " ] || " + hasEntries(source)
                        + " || [ \"$(stat -c %u " + source + ")\" != " + ids.inside(0) + " ]; then cp -a " + source + "/. "
                        + target + "; fi; elif [ -O " + target + " ]; then " + (empty ? "chmod 755 " + target : ":")
                        + (takes(mount) ? " && chown " + owner(user.uid(), user.gid()) + " " + target : "") + "; fi");
    }

    /** Whether the directory has no entries. The node may be unable to read it. */
    public boolean isEmpty(Path volume) throws IOException {
        return !holds(hasEntries(quote(volume.toAbsolutePath())));
    }

    /** Whether the directory has yet to get a user of an image. */
    public boolean belongsToNode(Path volume) throws IOException {
        return ids.hasSubordinateIds() && holds("[ -O " + quote(volume.toAbsolutePath()) + " ]");
    }

    private static String hasEntries(String directory) {
        return "[ -n \"$(find " + directory + " -mindepth 1 -maxdepth 1 -printf x -quit)\" ]";
    }

    private boolean holds(String condition) throws IOException {
        return !shell.run("a volume cannot be examined", "if " + condition + "; then echo yes; fi").isBlank();
    }

    /** Gives what the node's user owns in a volume to the owner of its directory. That is root, if it is nobody else. */
    public void adoptFilesOfNode(Path volume) throws IOException {
        String target = quote(volume.toAbsolutePath());
        if (ids.hasSubordinateIds()) {
            shell.run("the owners of a volume cannot be set",
                    "if [ -O " + target + " ]; then chown " + owner(0, 0) + " " + target + "; fi",
                    "chown -hRP --from=+0 --reference=" + target + " " + target);
        }
    }

    /** What the node's user owns there becomes the image user's, unless the volume is shared. */
    public void mountVolume(VolumeMount mount, Path volume) throws IOException {
        String point = stage(mount.path());
        shell.run("volume '" + mount.name() + "' cannot be mounted", "mkdir " + point,
                "mount -n --bind " + quote(volume.toAbsolutePath()) + " " + point,
                ids.hasSubordinateIds() && !mount.shared()
                        ? "chown -hRP --from=+0 " + owner(user.uid(), user.gid()) + " " + point : ":",
                mount.readOnly() ? "mount -n -o remount,bind,ro " + point : ":");
        if (!mount.readOnly()) {
            points.note(point, MountPoints.Kind.VOLUME);
        }
    }

    /** Shows a directory of the node, and gives it to the container's root. What is in it keeps its owners. */
    public void mountDirectory(String path, Path source) throws IOException {
        String point = stage(path);
        shell.run(path + " cannot be mounted", "mkdir " + point,
                "mount -n --bind " + quote(source.toAbsolutePath()) + " " + point, "chown " + owner(0, 0) + " " + point);
    }

    /**
     * Mounts directories in memory, after the volumes and files. They are in the stage, as {@link #mountSharedMemory} explains.
     *
     * @param mounts their options by their paths
     * @param maxBytes bounds each of them
     */
    public void mountTmpfs(Map<String, String> mounts, long maxBytes) throws IOException {
        for (Map.Entry<String, String> mount : new TreeMap<>(mounts).entrySet()) {
            TmpfsOptions options = TmpfsOptions.parse(mount.getValue());
            boolean isShared = mount.getKey().equals(TmpfsOptions.SHARED_MEMORY);
            String place = isShared ? mount.getKey() : mountPoint(mount.getKey());
            String point = stageAt(mount.getKey(), place);
            String covered = quote(ROOT + place);
            // As with runc, it has the mode of the image's directory that it covers, but not the owner.
            String mode = options.mode().isPresent() ? Integer.toOctalString(options.mode().getAsInt())
                    : isShared || points.around(place).isPresent() ? "1777"
                    : "$([ -d " + covered + " ] && stat -c %a " + covered + " || echo 1777)";
            shell.run("its tmpfs at '" + mount.getKey() + "' cannot be mounted", "mkdir " + point,
                    "mount -n -t tmpfs -o nosuid,nodev," + (options.executable() ? "exec" : "noexec") + ",size="
                            + options.sizeWithin(maxBytes) + ",mode=" + mode + " tmpfs " + point,
                    "chown " + owner(options.uid(), options.gid()) + " " + point);
            points.note(point, options.readOnly() ? MountPoints.Kind.READ_ONLY_TMPFS : MountPoints.Kind.TMPFS);
        }
    }

    /** After the last mount that may lie in another. */
    void makeMountPoints() throws IOException {
        points.make();
    }

    /**
     * Mounts {@code /dev/shm}, unless another mount is there. The node measures it in the stage, where the image cannot hide
     * it by a {@code chroot} or the mode of a directory.
     */
    void mountSharedMemory(long sizeBytes) throws IOException {
        if (binds.putIfAbsent(TmpfsOptions.SHARED_MEMORY, SHARED_MEMORY) == null) {
            shell.run("its /dev/shm cannot be mounted", "mkdir shm",
                    "mount -n -t tmpfs -o mode=1777,size=" + sizeBytes + " shm shm",
                    "chown " + owner(0, 0) + " shm");
        }
    }

    /**
     * Makes all cgroups read-only, or runc would move the program out of its own. It shows these, because runtimes such as Java
     * size themselves by their limits.
     *
     * @param groups by the names of their controllers
     */
    void mountCgroups(Map<String, Path> groups) throws IOException {
        shell.run("the cgroups cannot be protected", "(while read -r source point type options rest; do case $type,$options in"
                + " cgroup,rw*|cgroup2,rw*) mount -n -o remount,bind,ro \"$point\""
                // A mount that is covered, or below a closed directory, is out of runc's reach too.
                + " || [ ! -e \"$(printf %b \"$point\")/cgroup.procs\" ] || exit;; esac; done </proc/self/mounts)");
        for (Map.Entry<String, Path> group : groups.entrySet()) {
            if (Files.exists(group.getValue().resolve("cgroup.controllers"))) {
                binds.put(CGROUPS, stageGroup("unified", group.getValue()));
                return;
            }
        }
        for (Map.Entry<String, Path> group : groups.entrySet()) {
            shell.run("its cgroup cannot be mounted", "mkdir -p cgroup/" + group.getKey());
            binds.put(CGROUPS, STAGE + "/cgroup");
            binds.put(CGROUPS + "/" + group.getKey(), stageGroup(group.getKey(), group.getValue()));
        }
    }

    /** The node's umask may have closed the group to other users. The bind is read-only like its source. */
    private String stageGroup(String name, Path group) throws IOException {
        Files.setPosixFilePermissions(group, PosixFilePermissions.fromString("rwxr-xr-x"));
        shell.run("its cgroup cannot be mounted", "mkdir " + name, "mount -n --bind " + quote(group) + " " + name);
        return STAGE + "/" + name;
    }

    private String stage(String path) throws IOException {
        return stageAt(path, mountPoint(path));
    }

    /** @param place the path without links */
    private String stageAt(String path, String place) {
        String point = STAGE + "/" + staged++;
        String replaced = binds.put(place, point);
        if (replaced != null && replaced.matches(STAGE + "/[0-9]+")) {
            throw refusal(path, "another mount leads to the same place");
        }
        return point;
    }

    private String mountPoint(String path) throws IOException {
        String resolved = root.resolve(absolute(path));
        if (resolved.matches("(?s)|/dev|/(proc|sys)(/.*)?")) {
            throw refusal(path, "it leads to /, /dev, /proc or /sys");
        }
        return resolved;
    }

    @Override
    public String resolve(String path) throws IOException {
        return root.resolve(path);
    }

    @Override
    public boolean exists(String path) throws IOException {
        return root.exists(path);
    }

    /** Replaces a leading {@code ~} by the user's home. */
    public String absolute(String path) {
        return path.startsWith("~/") ? user.home() + path.substring(1) : path;
    }

    private static StartFailure refusal(String path, String why) {
        return new StartFailure(
                StartFailure.Kind.LASTING, "nothing can be mounted at '" + ContainerShell.printable(path) + "': " + why);
    }

    /** The plus marks a number. */
    private String owner(int uid, int gid) {
        return "+" + ids.inside(uid) + ":+" + ids.inside(gid);
    }

    /** Of the image's user, in the image's own ids. */
    public int uid() {
        return user.uid();
    }

    public int gid() {
        return user.gid();
    }

    ImageUser user() {
        return user;
    }

    String hostname() {
        return hostname;
    }

    Map<String, String> binds() {
        return binds;
    }
}
