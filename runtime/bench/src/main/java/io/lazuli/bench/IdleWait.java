package io.lazuli.bench;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** The CPU time of an idle node of three and its child processes. Two distributions idle side by side, each by its own clock. */
final class IdleWait implements WaitTrial {

    private static final int NODES = 3;
    private static final Duration AGE = Duration.ofMinutes(5);
    /** The JIT compiler works in bursts. */
    private static final Duration WINDOW = Duration.ofMinutes(1);

    private record Sample(long atNanos, long cpuNanos) {}

    private final LaunchedCloud cloud;
    private CompletableFuture<Double> cores;

    IdleWait(WaitSide side) {
        this.cloud = side.cloud(NODES);
    }

    @Override
    public int rounds(int asked) {
        return 1;
    }

    @Override
    public void prepare() throws IOException, InterruptedException {
        cloud.up();
        List<ProcessHandle> nodes = List.of(cloud.process(1), cloud.process(2), cloud.process(NODES));
        cores = sampleAfter(AGE, nodes).thenCombine(sampleAfter(AGE.plus(WINDOW), nodes),
                (first, last) -> (double) (last.cpuNanos() - first.cpuNanos()) / (last.atNanos() - first.atNanos()) / NODES);
    }

    @Override
    public List<WaitFigure> round() throws IOException {
        double used = cores.join();
        if (!cloud.status().path("ready").asBoolean()) {
            throw new IOException("the idle cloud is not ready");
        }
        return List.of(new WaitFigure("an idle node of three, five minutes after its start", used, WaitFigure.Unit.CORES));
    }

    private static CompletableFuture<Sample> sampleAfter(Duration delay, List<ProcessHandle> nodes) {
        return CompletableFuture.supplyAsync(() -> new Sample(System.nanoTime(), nodes.stream()
                .flatMap(node -> Stream.concat(Stream.of(node), node.descendants())).mapToLong(ClosedLoop::cpuNanos).sum()),
                CompletableFuture.delayedExecutor(delay.toMillis(), TimeUnit.MILLISECONDS));
    }
}
