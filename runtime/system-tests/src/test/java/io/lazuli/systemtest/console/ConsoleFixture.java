package io.lazuli.systemtest.console;

import io.lazuli.systemtest.support.Chromium;
import io.lazuli.testing.Cloud;
import io.lazuli.testsupport.Fixture;
import java.util.Optional;
import java.util.function.Supplier;

/** The browser and the cloud of one class of {@link ConsoleTests}. The class chooses the cloud before its tests run. */
@Fixture(Fixture.Scope.CLASS)
final class ConsoleFixture implements AutoCloseable {

    private final Chromium chromium = Chromium.launch();
    private Optional<Cloud> cloud = Optional.empty();

    Chromium chromium() {
        return chromium;
    }

    Cloud cloud() {
        return cloud.orElseThrow();
    }

    boolean hasCloudOf(int nodes) {
        return cloud.filter(running -> running.nodeIds().size() == nodes).isPresent();
    }

    /** Closes the former cloud, and then starts the next. */
    <C extends Cloud> C replaceCloud(Supplier<C> start) {
        closeCloud();
        C started = start.get();
        cloud = Optional.of(started);
        return started;
    }

    @Override
    public void close() {
        try (chromium) {
            closeCloud();
        }
    }

    private void closeCloud() {
        cloud.ifPresent(Cloud::close);
        cloud = Optional.empty();
    }
}
