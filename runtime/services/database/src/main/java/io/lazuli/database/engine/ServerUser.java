package io.lazuli.database.engine;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * As whom a node runs PostgreSQL, which refuses root.
 *
 * @param switchCommand goes before a command; empty unless the node is root
 * @param uid the owner of the data, as the node sees it
 * @param hasDeathSignal whether {@code setpriv} can make a process end with the node
 */
record ServerUser(List<String> switchCommand, int uid, int gid, boolean hasDeathSignal) {

    /** {@code initdb} needs an id that has a name. */
    private static final int NOBODY = 65_534;

    /** @throws IOException with a sentence for people, if this node can run no server */
    static ServerUser choose(String name, Path nodeDirectory, boolean development) throws IOException, InterruptedException {
        boolean deathSignal = succeeds(List.of("setpriv", "--pdeathsig", "KILL", "true"));
        int ownUid = id("-u").orElseThrow(() -> new IOException("'id -u' does not tell the node's user"));
        if (ownUid != 0) {
            return new ServerUser(List.of(), ownUid, 0, deathSignal);
        }
        String user = "the user '" + name + "' (lazuli.database.user)";
        String obstacle = user + " does not exist or is root; name another one";
        int uid = id("-u", "--", name).orElse(0);
        if (uid != 0) {
            int gid = id("-g", "--", name).orElse(NOBODY);
            ServerUser named = new ServerUser(
                    List.of("setpriv", "--reuid=" + uid, "--regid=" + gid, "--init-groups"), uid, gid, deathSignal);
            if (named.reaches(nodeDirectory)) {
                return named;
            }
            obstacle = named.reaches(nodeDirectory.getRoot())
                    ? user + " cannot reach " + nodeDirectory + "; let that user enter it and the folders above it"
                    : "setpriv cannot switch to " + user + "; install util-linux";
        }
        ServerUser mapped =
                new ServerUser(List.of("unshare", "-U", "--map-user=" + NOBODY, "--map-group=" + NOBODY), 0, 0, deathSignal);
        if (development && mapped.reaches(nodeDirectory)) {
            return mapped;
        }
        throw new IOException("PostgreSQL refuses to run as root, " + (development ? "a user namespace does not work here, " : "")
                + "and " + obstacle + ", or run the node as another user than root");
    }

    /** The command in a session of its own, so that Ctrl-C at the node's terminal does not reach it. */
    List<String> wrap(List<String> command, String deathSignal) {
        List<String> whole = new ArrayList<>();
        Installations.systemProgram("setsid").ifPresent(setsid -> whole.add(setsid.toString()));
        whole.addAll(switchCommand);
        whole.addAll(endingWithParent(command, deathSignal));
        return whole;
    }

    List<String> endingWithParent(List<String> command, String deathSignal) {
        return hasDeathSignal ? Stream.concat(Stream.of("setpriv", "--pdeathsig", deathSignal), command.stream()).toList()
                : command;
    }

    /** Whether files of the node are closed to this user. */
    boolean differsFromNode() {
        return !switchCommand.isEmpty() && uid != 0;
    }

    /** Whether the node can and must change the file's owner. */
    boolean mustTake(Path file) throws IOException {
        return !switchCommand.isEmpty() && (int) Files.getAttribute(file, "unix:uid", LinkOption.NOFOLLOW_LINKS) != uid;
    }

    void take(Path file) throws IOException {
        if (mustTake(file)) {
            Files.setAttribute(file, "unix:gid", gid, LinkOption.NOFOLLOW_LINKS);
            Files.setAttribute(file, "unix:uid", uid, LinkOption.NOFOLLOW_LINKS);
        }
    }

    private boolean reaches(Path directory) throws IOException, InterruptedException {
        return succeeds(Stream.concat(switchCommand.stream(), Stream.of("test", "-x", directory.toString())).toList());
    }

    private static boolean succeeds(List<String> command) throws IOException, InterruptedException {
        return Installations.systemProgram(command.getFirst()).isPresent() && Child.run(command).exitCode() == 0;
    }

    private static Optional<Integer> id(String... arguments) throws IOException, InterruptedException {
        return Child.run(Stream.concat(Stream.of("id"), Stream.of(arguments)).toList()).tail().stream()
                .filter(line -> line.matches("\\d+")).findFirst().map(Integer::parseUnsignedInt);
    }
}
