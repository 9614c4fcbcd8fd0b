package io.lazuli.cluster.tls;

import io.lazuli.kernel.HostPort;
import io.lazuli.kernel.NodeWarnings;
import io.lazuli.net.tls.NodeTls;
import io.lazuli.net.tls.TlsProbe;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Finds out whether TLS keeps a node out of its cloud, and says so. It does nothing while the node is among others. */
public final class TlsObstacles implements Runnable {

    public static final Duration INTERVAL = Duration.ofSeconds(3);

    private static final String WARNING = "tls-between-nodes";
    private static final int MAX_PROBED = 5;
    /** An ordinary start is over before the first probe. */
    private static final int LOOKS_BEFORE_PROBES = 2;

    private final Supplier<Set<HostPort>> others;
    private final BooleanSupplier amongOthers;
    private final Optional<NodeTls> tls;
    private final NodeWarnings warnings;
    private int looksAlone;
    private Optional<String> suspected = Optional.empty();
    private volatile Optional<String> found = Optional.empty();

    /** @param others the cluster addresses that this node knows */
    public TlsObstacles(Supplier<Set<HostPort>> others, BooleanSupplier amongOthers, Optional<NodeTls> tls,
            NodeWarnings warnings) {
        this.others = others;
        this.amongOthers = amongOthers;
        this.tls = tls;
        this.warnings = warnings;
    }

    /** One sentence. */
    public Optional<String> found() {
        return found;
    }

    /** It believes only what two probes in a row have found: a node that ends also hangs up. */
    @Override
    public void run() {
        looksAlone = amongOthers.getAsBoolean() ? 0 : Math.min(looksAlone, LOOKS_BEFORE_PROBES) + 1;
        Optional<String> before = suspected;
        suspected = looksAlone <= LOOKS_BEFORE_PROBES ? Optional.empty()
                : others.get().stream().limit(MAX_PROBED).flatMap(other -> TlsProbe.obstacle(other, tls).stream()).findFirst();
        Optional<String> now = suspected.equals(before) ? suspected : Optional.empty();
        if (!now.equals(found)) {
            now.ifPresent(text -> System.err.println("lazuli node: " + text));
        }
        found = now;
        now.ifPresentOrElse(text -> warnings.raise(WARNING, text), () -> warnings.clear(WARNING));
    }
}
