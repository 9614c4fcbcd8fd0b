package io.lazuli.systemtest.support;

import io.lazuli.cli.admin.AdminClient;
import io.lazuli.security.SigningKey;
import io.lazuli.storage.workflow.AccessToken;
import io.lazuli.storage.workflow.Right;
import io.lazuli.systemtest.workflows.Channels;
import io.lazuli.systemtest.workflows.RawHub;
import io.lazuli.testing.Await;
import io.lazuli.testing.TestCloud;
import io.lazuli.testing.process.MachineCloud;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;

/** The cloud of a trial, and how each fault is done to it: nodes in this JVM, or processes as on machines. */
public sealed interface TrialSite extends AutoCloseable {

    /** Returns when the other nodes have taken over. */
    interface TakeOver {

        void await() throws InterruptedException;
    }

    /** The URL of a node's gateway, without a path. */
    String gateway(String node);

    /** A connection to a hub of the cloud's own account. */
    RawHub hub(String node, String name);

    AdminClient admin();

    void command(String... arguments) throws IOException;

    /** Returns when the others have taken over, and the victim is on its way back. */
    void inflict(FaultKind fault, String victim, TakeOver takeOver) throws IOException, InterruptedException;

    void awaitWhole();

    @Override
    void close() throws IOException;

    /** A partition lasts until the others have taken over. */
    record InThisJvm(TestCloud cloud) implements TrialSite {

        @Override
        public String gateway(String node) {
            return cloud.gatewayEndpoint(node);
        }

        @Override
        public RawHub hub(String node, String name) {
            return new RawHub(cloud.workflowEndpoint(node), name);
        }

        @Override
        public AdminClient admin() {
            return cloud.admin();
        }

        @Override
        public void command(String... arguments) {
            cloud.command(arguments);
        }

        @Override
        public void inflict(FaultKind fault, String victim, TakeOver takeOver) throws InterruptedException {
            switch (fault) {
                case KILL_LEADER, KILL_OLDEST, KILL_IDLE -> cloud.kill(victim);
                case PARTITION -> cloud.cutOff(victim);
                default -> throw new IllegalArgumentException(fault.option() + " needs processes");
            }
            takeOver.await();
            cloud.heal(victim);
        }

        @Override
        public void awaitWhole() {
            cloud.awaitWhole();
        }

        @Override
        public void close() {
            cloud.close();
        }
    }

    /** A pause or a partition lasts for {@link #SILENCE}. */
    record OnMachines(MachineCloud cloud) implements TrialSite {

        private static final Duration SILENCE = Duration.ofSeconds(10);

        @Override
        public String gateway(String node) {
            return cloud.url(node, "gateway");
        }

        @Override
        public RawHub hub(String node, String name) {
            return new RawHub(Channels.plain(workflowEndpoint(node)), name, workflowToken());
        }

        public String workflowEndpoint(String node) {
            URI queue = URI.create(cloud.url(node, "queue"));
            return "http://" + queue.getHost() + ":" + (queue.getPort() + 2);
        }

        /** Has all rights on all hubs of the cloud's own account. */
        public String workflowToken() {
            return new AccessToken(MachineCloud.ACCOUNT, "", EnumSet.allOf(Right.class), 0)
                    .signedWith(SigningKey.ofBase64(cloud.key()));
        }

        @Override
        public AdminClient admin() {
            List<String> endpoints = cloud.ids().stream().map(node -> cloud.url(node, "admin")).toList();
            return new AdminClient(endpoints, Optional.of(cloud.token()), "the trial");
        }

        @Override
        public void command(String... arguments) throws IOException {
            cloud.command(arguments);
        }

        @Override
        public void inflict(FaultKind fault, String victim, TakeOver takeOver) throws IOException, InterruptedException {
            switch (fault) {
                case KILL_LEADER, KILL_OLDEST, KILL_IDLE -> cloud.kill(List.of(victim));
                case PAUSE -> {
                    cloud.pause(victim);
                    Thread.sleep(SILENCE);
                    cloud.resume(victim);
                }
                case PARTITION -> {
                    cloud.cutOff(victim);
                    Thread.sleep(SILENCE);
                    cloud.joinAgain(victim);
                }
                default -> throw new IllegalArgumentException("there is no step " + fault.option());
            }
            takeOver.await();
            if (fault.leavesDeadNode()) {
                cloud.start(victim);
            }
        }

        @Override
        public void awaitWhole() {
            Await.until("the cloud is whole", this::heal);
        }

        /** Starts the nodes that have ended by themselves, and returns whether the cloud is whole. */
        public boolean heal() {
            try {
                cloud.startEnded();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            return cloud.isWhole();
        }

        @Override
        public void close() throws IOException {
            cloud.close();
        }
    }
}
