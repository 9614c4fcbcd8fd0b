package io.lazuli.host.program;

import io.lazuli.host.code.CodePlace;
import io.lazuli.host.program.ProcFiles.Listener;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Finds out who listens where a web program shall. Blocks; for one thread. */
final class ProgramPort {

    /** {@code HIDDEN}: somebody listens, and the machine does not say who. */
    enum Owner { NOBODY, PROGRAM, STRANGER, HIDDEN }

    private record OpenFiles(Set<String> names, boolean complete) {}

    private static final int CONNECT_TIMEOUT_MILLIS = 1_000;

    private final Machine machine;
    private final String host;
    private final int port;
    /** No stranger can listen there. */
    private final boolean ownNetwork;
    private final String localHost;
    private boolean closed = true;

    ProgramPort(Machine machine, CodePlace place, boolean ownNetwork) {
        this.machine = machine;
        this.host = place.host();
        this.localHost = place.localHost();
        this.port = place.port();
        this.ownNetwork = ownNetwork;
    }

    static String takenByStranger(CodePlace place) {
        return "another process listens on " + place.host() + " port " + place.port() + "; the next run gets another port";
    }

    boolean isTaken() throws IOException {
        if (machine.hasProc()) {
            return !ownNetwork && !sockets().isEmpty();
        }
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(host, port), CONNECT_TIMEOUT_MILLIS);
            return true;
        } catch (IOException refused) {
            return false;
        }
    }

    Owner owner(Program.Processes group) throws IOException {
        if (!machine.hasProc()) {
            return isTaken() ? Owner.HIDDEN : Owner.NOBODY;
        }
        if (ownNetwork) {
            return sockets(ProcFiles.listenersAround(group.pid())).isEmpty() ? Owner.NOBODY : Owner.PROGRAM;
        }
        // The kernel's tables list all connections of the machine, which takes too long for each poll.
        closed = closed && refuses();
        if (closed) {
            return Owner.NOBODY;
        }
        List<String> before = sockets();
        if (before.isEmpty()) {
            return Owner.NOBODY;
        }
        OpenFiles own = openFiles(group);
        if (own.names().containsAll(before)) {
            return Owner.PROGRAM;
        }
        // The program may have closed its socket in between.
        if (!sockets().containsAll(before)) {
            return Owner.NOBODY;
        }
        return own.complete() ? Owner.STRANGER : Owner.HIDDEN;
    }

    private boolean refuses() {
        try (Socket socket = new Socket(Proxy.NO_PROXY)) {
            socket.connect(new InetSocketAddress(localHost, port), CONNECT_TIMEOUT_MILLIS);
            return false;
        } catch (IOException e) {
            return e instanceof ConnectException;
        }
    }

    /** The other addresses and ports on which the program listens, for people; none without {@code /proc}. */
    List<String> elsewhere(Program.Processes group) throws IOException {
        if (!machine.hasProc()) {
            return List.of();
        }
        InetAddress address = InetAddress.getByName(host);
        Set<String> own = openFiles(group).names();
        return ProcFiles.listenersAround(group.pid()).stream()
                .filter(listener -> own.contains(listener.name()) && !serves(listener, address))
                .map(listener -> listener.address().getHostAddress() + " port " + listener.port()).toList();
    }

    private List<String> sockets() throws IOException {
        return sockets(ProcFiles.listeners());
    }

    private List<String> sockets(List<Listener> listeners) throws IOException {
        InetAddress address = InetAddress.getByName(host);
        return listeners.stream().filter(listener -> serves(listener, address)).map(Listener::name).toList();
    }

    private boolean serves(Listener listener, InetAddress address) {
        return listener.port() == port && (listener.address().isAnyLocalAddress() || listener.address().equals(address));
    }

    private static OpenFiles openFiles(Program.Processes group) throws IOException {
        Set<Long> members = ProcFiles.membersOf(group.pid());
        Set<Long> pids = new HashSet<>(members);
        group.leader().descendants().forEach(descendant -> pids.add(descendant.pid()));
        Set<String> names = new HashSet<>();
        boolean complete = true;
        for (long pid : pids) {
            Optional<Set<String>> files = ProcFiles.openFilesOf(pid);
            files.ifPresent(names::addAll);
            // The files of a zombie are hidden too, but it has none.
            complete &= files.isPresent() || !members.contains(pid);
        }
        return new OpenFiles(names, complete);
    }

    @Override
    public String toString() {
        return host + " port " + port;
    }
}
