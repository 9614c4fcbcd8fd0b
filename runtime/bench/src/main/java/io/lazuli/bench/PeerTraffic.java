package io.lazuli.bench;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The kernel's counters of the TCP connections between a cloud's nodes at one moment. Clients and role hosts are left out. */
record PeerTraffic(int nodes, Map<SocketId, Long> receivedBytes) {

    private static final List<String> COMMAND = List.of("ss", "--tcp", "--info", "--numeric", "--processes", "--oneline",
            "state", "established", "src", GatewayProcess.LOOPBACK);
    /** A socket that has received nothing has no counter. */
    private static final Pattern LINE =
            Pattern.compile(":(?<local>\\d+) +\\S+:(?<peer>\\d+) .*?pid=(?<pid>\\d+),(?:.* bytes_received:(?<bytes>\\d+))?");

    record SocketId(int node, String localPort, String peerPort) {}

    static PeerTraffic read(LaunchedCloud cloud, Servers commands) throws IOException, InterruptedException {
        List<Long> pids = new ArrayList<>();
        for (int node = 1; node <= cloud.nodes(); node++) {
            pids.add(cloud.process(node).pid());
        }
        Map<SocketId, Long> sockets = new HashMap<>();
        Matcher line = LINE.matcher(commands.run("ss", COMMAND));
        while (line.find()) {
            int node = pids.indexOf(Long.valueOf(line.group("pid")));
            if (node >= 0) {
                String bytes = line.group("bytes");
                sockets.put(
                        new SocketId(node, line.group("local"), line.group("peer")), bytes == null ? 0 : Long.parseLong(bytes));
            }
        }
        Set<List<String>> ends =
                sockets.keySet().stream().map(socket -> List.of(socket.localPort, socket.peerPort)).collect(Collectors.toSet());
        sockets.keySet().removeIf(socket -> !ends.contains(List.of(socket.peerPort, socket.localPort)));
        if (sockets.isEmpty()) {
            throw new IOException("ss shows no connection between the nodes");
        }
        return new PeerTraffic(cloud.nodes(), sockets);
    }

    PerNode bytesSince(PeerTraffic before) {
        return PerNode.of(nodes, node -> receivedBytes.keySet().stream().filter(socket -> socket.node == node)
                .mapToDouble(socket -> receivedBytes.get(socket) - before.receivedBytes.getOrDefault(socket, 0L)).sum());
    }

    /** The last bytes of these connections are missing in {@link #bytesSince}. */
    long connectionsClosedSince(PeerTraffic before) {
        return before.receivedBytes.keySet().stream().filter(socket -> !receivedBytes.containsKey(socket)).count() / 2;
    }
}
