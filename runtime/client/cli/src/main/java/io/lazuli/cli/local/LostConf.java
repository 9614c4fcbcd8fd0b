package io.lazuli.cli.local;

import io.lazuli.cli.terminal.CliException;
import io.lazuli.kernel.files.DataDirectory;
import io.lazuli.kernel.files.MembersFile;
import io.lazuli.kernel.files.MirroredFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * Writes a {@code node.conf} again that a power cut has emptied (it used to be written without fsync), if it is certain
 * what was in it: what {@code up} writes depends on the node's number and the cloud's port offset only, and other
 * nodes' files or the members that the nodes remember tell the offset. Where they do not, a person has to.
 */
final class LostConf {

    private LostConf() {}

    /**
     * @param asked the offset that the person names, if any
     * @return what was done, one line each
     * @throws CliException if the offset is unknown, or the node was not as {@code up} makes it
     */
    static List<String> restore(CloudDirectory cloud, OptionalInt asked) {
        List<Path> all = cloud.nodeDirectories();
        List<Path> blank = all.stream().filter(directory -> NodeConf.isBlank(directory.resolve(NodeConf.FILE))).toList();
        if (blank.isEmpty()) {
            return List.of();
        }
        try {
            List<String> done = new ArrayList<>();
            Optional<Integer> offset = offset(all, blank).or(() -> asked.stream().boxed().findFirst());
            for (Path directory : blank) {
                Path file = directory.resolve(NodeConf.FILE);
                if (offset.isPresent() && isAsUpMadeIt(directory)) {
                    NodeConf.write(directory, directory.getFileName().toString(),
                            PortPlan.ports(CloudDirectory.number(directory), offset.get()), all.size());
                    done.add(file + " was empty, probably after a power cut, and was restored");
                } else if (offset.isEmpty() && !Files.exists(directory.resolve("node.id"))) {
                    // The node never ran: it is no node yet, and this start may add it.
                    Files.delete(file);
                } else {
                    throw new CliException(file + " is empty, probably after a power cut, "
                            + "and cannot be restored from the node's data. "
                            + (offset.isEmpty()
                                    ? "Run 'lazuli up' with the cloud's --port-offset (0 if it never had one) to restore it"
                                    : "Write it yourself; conf/node-1.conf of the distribution is an example"));
                }
            }
            return done;
        } catch (IOException e) {
            throw new CliException("cannot restore the nodes' configuration in " + cloud.root() + ": " + e);
        }
    }

    /**
     * One line for each directory of a node that has run and whose file is gone. Its owner may have meant that, so it stays
     * so.
     */
    static List<String> missing(CloudDirectory cloud) {
        return IntStream.rangeClosed(1, PortPlan.MAX_NODES).mapToObj(number -> cloud.root().resolve("node-" + number))
                .filter(directory -> Files.exists(directory.resolve("node.id"))
                && Files.notExists(directory.resolve(NodeConf.FILE)))
                .map(directory -> directory.resolve(NodeConf.FILE) + " is missing, so that node is not started; "
                        + "create it as an empty file, and 'lazuli up' restores it")
                .toList();
    }

    private static boolean isAsUpMadeIt(Path directory) throws IOException {
        Path id = directory.resolve("node.id");
        return !DataDirectory.keepsElsewhere(directory.resolve(NodeConf.FILE))
                && MirroredFile.read(id).text().map(directory.getFileName().toString()::equals).orElse(true);
    }

    private static Optional<Integer> offset(List<Path> all, List<Path> blank) throws IOException {
        for (Path directory : all) {
            if (!blank.contains(directory)) {
                return Optional.of(PortPlan.offset(CloudDirectory.number(directory), NodeConf.read(directory).ports()));
            }
        }
        Set<String> members = new TreeSet<>();
        for (Path directory : all) {
            members.addAll(MembersFile.read(directory).addresses());
        }
        return offset(all.stream().map(CloudDirectory::number).toList(), members);
    }

    /**
     * The one offset at which the nodes of these numbers have exactly these cluster addresses; empty if there is none.
     */
    static Optional<Integer> offset(Collection<Integer> numbers, Set<String> members) {
        for (String member : members) {
            int port = Integer.parseInt(member.substring(member.lastIndexOf(':') + 1));
            int lowest = numbers.stream().mapToInt(Integer::intValue).min().orElseThrow();
            int offset = port - PortPlan.ports(lowest, 0).get("cluster");
            Set<String> expected = new TreeSet<>();
            numbers.forEach(number -> expected.add("127.0.0.1:" + PortPlan.ports(number, offset).get("cluster")));
            if (offset >= 0 && expected.equals(members)) {
                return Optional.of(offset);
            }
        }
        return Optional.empty();
    }
}
