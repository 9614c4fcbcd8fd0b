package io.lazuli.image.pull;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.api.ApiException;
import io.lazuli.api.Caller;
import io.lazuli.api.image.PullApi;
import io.lazuli.api.image.RegistryApi;
import io.lazuli.image.store.ImageStore;
import io.lazuli.kernel.pacing.Backoff;
import io.lazuli.net.certificate.Identity;
import io.lazuli.net.client.OutsideClient;
import io.lazuli.net.client.Trust;
import io.lazuli.net.listen.Listeners;
import io.lazuli.testsupport.Fixture;
import io.lazuli.testsupport.Fixtures;
import io.lazuli.testsupport.TestImage;
import io.lazuli.testsupport.TestTar;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.extension.ExtendWith;

/** A puller, and a listed registry that has one image. */
@ExtendWith(Fixtures.class)
abstract class PullFixture {

    static final TestTar BASE = new TestTar().file("base", "content");
    static final byte[] LAYER = BASE.gzip();
    static final TestImage IMAGE = new TestImage().architecture("amd64").layer(BASE);
    static final Duration LONG = Duration.ofMinutes(1);

    /** The event loops of one class's clients. */
    @Fixture(Fixture.Scope.CLASS)
    private static final class EventLoops implements AutoCloseable {

        final Vertx vertx = Listeners.vertx();

        @Override
        public void close() {
            vertx.close().await();
        }
    }

    final MemoryPullCloud cloud = new MemoryPullCloud();
    ImageStore.Sender sender = new ImageStore.Sender(Caller.ADMIN, "blue");
    MockRegistry registry;
    String reference;
    String secret = "";
    ImagePuller puller;

    private final Vertx vertx = Fixtures.get(EventLoops.class).vertx;
    private final List<AutoCloseable> opened = new ArrayList<>();

    @BeforeEach
    void open() throws IOException {
        registry = listed().push(IMAGE);
        reference = registry.address() + "/shop";
        startNode(Trust.PUBLIC_ROOTS, LONG, LONG);
    }

    @AfterEach
    void close() throws Exception {
        for (AutoCloseable part : opened.reversed()) {
            part.close();
        }
    }

    void startNode(Trust trust, Duration idleTimeout, Duration abandonTimeout) {
        puller = new ImagePuller(new ImagePuller.Needs(cloud, cloud, cloud, cloud, new OutsideClient(vertx, trust)),
                new PullLimits(idleTimeout, Backoff.linear(0, 0), abandonTimeout));
        opened.add(puller);
    }

    MockRegistry unlisted(Optional<Identity> tls) throws IOException {
        MockRegistry server = new MockRegistry(tls);
        opened.add(server);
        return server;
    }

    MockRegistry listed(String... mirrorOf) throws IOException {
        MockRegistry server = unlisted(Optional.empty());
        cloud.update(RegistryList.DOCUMENT, text -> RegistryList.read(text)
                .with(RegistryRoutes.checked(server.address(), new RegistryApi.Options(true, "", List.of(mirrorOf)))).document());
        return server;
    }

    PullApi.Progress poll(String digest, boolean resolveOnly, long maxWaitMillis) {
        return puller.poll(sender, new PullApi.Pull("shop", reference, digest, secret, resolveOnly), maxWaitMillis);
    }

    PullApi.Progress pull() {
        return pull("");
    }

    PullApi.Progress pull(String digest) {
        PullApi.Progress progress = poll(digest, false, LONG.toMillis());
        return progress.done() ? progress : pull(progress.digest());
    }

    String assertFails(String part) {
        String message = assertThrows(ApiException.class, this::pull).getMessage();
        assertTrue(message.contains(part), message);
        return message;
    }
}
