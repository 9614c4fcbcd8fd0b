package io.lazuli.bench;

import io.lazuli.bench.role.Discarder;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;

/** Empties a queue in two ways: by a queue role that does nothing, and by clients that receive a message and delete it. */
final class QueueRoleLoad {

    private static final String QUEUE = "/bench";
    private static final String CONF = "roles.discarder { kind = queue, class = %s, queue = bench, concurrency = 16 }";
    /** The queue is filled with so many times the messages that the clients take in the same time. */
    private static final double RESERVE = 1.2;
    private static final double SECOND_NANOS = 1e9;

    private final LaunchedCloud cloud;
    private final List<URI> endpoints;
    private final int connections;

    /** The queue of {@link Workload#QUEUE_PUT} must exist. */
    QueueRoleLoad(LaunchedCloud cloud, int connections) {
        this.cloud = cloud;
        this.endpoints = cloud.endpoints(Workload.Service.QUEUE);
        this.connections = connections;
    }

    void measure(Rounds rounds, Path directory, SpeedTable table) throws IOException, InterruptedException {
        ClosedLoop.Result plain = rounds.withWarmUp(rounds.warmUp().dividedBy(5)).median("receive and delete", time -> {
            ClosedLoop.run(Workload.QUEUE_PUT, endpoints, connections, time);
            return shrinking(() -> ClosedLoop.run(new ReceiveAndDelete(), endpoints, connections, time));
        });
        table.rate("receive and delete", cloud.nodes(), plain);
        while (length() < RESERVE * plain.perSecond() * rounds.total().toSeconds()) {
            ClosedLoop.run(Workload.QUEUE_PUT, endpoints, connections, rounds.time());
        }
        Path jar = RolePackages.extended(cloud.sample("cart"), List.of(Discarder.class),
                sample -> CONF.formatted(Discarder.class.getName()), directory.resolve("queue.jar"));
        cloud.lazuli("deploy", jar.toString(), "--name", "discarder");
        ClosedLoop.Result role = rounds.median("queue role", time -> shrinking(() -> Thread.sleep(time)));
        table.rate("queue role, `concurrency = 16`", cloud.nodes(), role, SpeedTable.ratio(role, plain, "receive and delete"));
        cloud.lazuli("stop", "discarder");
    }

    private interface Work {
        void run() throws InterruptedException;
    }

    /** How fast the queue gets shorter meanwhile. */
    private ClosedLoop.Result shrinking(Work work) throws IOException, InterruptedException {
        long before = length();
        long startNanos = System.nanoTime();
        work.run();
        long after = length();
        if (after == 0) {
            throw new IOException("the queue has run empty before the end of a measurement");
        }
        double perSecond = (before - after) * SECOND_NANOS / (System.nanoTime() - startNanos);
        return new ClosedLoop.Result(before - after, perSecond, 0, 0, 0, 0);
    }

    private long length() throws IOException {
        URI endpoint = endpoints.getFirst();
        try (HttpConnection connection = new HttpConnection(endpoint)) {
            connection.exchange(connection.request("GET", endpoint.getPath() + QUEUE + Workload.SAS + "&comp=metadata", "", ""));
            return connection.messageCount();
        }
    }

    private static final class ReceiveAndDelete implements ClosedLoop.Requests {

        @Override
        public byte[] next(HttpConnection connection, String path) {
            String answer = connection.body();
            String messages = path + QUEUE + "/messages";
            return !answer.contains("<PopReceipt>") ? connection.request("GET", messages + Workload.SAS, "", "")
                    : connection.request("DELETE", messages + "/" + element(answer, "MessageId") + Workload.SAS + "&popreceipt="
                            + URLEncoder.encode(element(answer, "PopReceipt"), StandardCharsets.UTF_8), "", "");
        }

        private static String element(String xml, String name) {
            return xml.substring(xml.indexOf("<" + name + ">") + name.length() + 2, xml.indexOf("</" + name + ">"));
        }
    }
}
