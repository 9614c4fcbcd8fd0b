package io.lazuli.database.engine;

import io.lazuli.database.model.DatabaseOptions;
import io.lazuli.database.model.Definition;
import io.lazuli.database.model.Server.DamagedException;
import io.lazuli.database.model.ServerAddress;
import io.lazuli.database.model.ServerHealth;
import io.lazuli.database.model.ServerLinks;
import io.lazuli.database.model.StartSettings;
import io.lazuli.kernel.HostPort;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Starts, reconfigures and ends a copy's server. Each start is as a standby. */
final class Postmaster {

    private static final Logger LOG = LoggerFactory.getLogger(Postmaster.class);
    private static final Duration LISTEN_TIMEOUT = Duration.ofMinutes(1);
    private static final Duration RELOAD_TIMEOUT = Duration.ofSeconds(10);
    /** Longer than {@code wal_sender_timeout}, for which a silent standby delays a stop. */
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(20);
    private static final Duration QUIT_TIMEOUT = Duration.ofMillis(500);
    private static final int MAX_PORT_RACES = 5;
    /** A wrong password, damaged data, a damaged index, a missing file, a missing database. */
    private static final Set<String> STATES_OF_DAMAGE = Set.of("28P01", "XX001", "XX002", "58P01", "3D000");

    final ServerConfig config;
    final LoggedWaits cancelledWaits = new LoggedWaits(this);
    /** It runs when no process of the server is left, also if none has run. */
    Runnable afterEnd = () -> { };
    private final CopyFiles files;
    private final Programs programs;
    private final ServerLinks links;
    private final Runnable onExit;

    private volatile Child child;
    /** Null from the moment at which this class begins to end the server. */
    private volatile StartProgress watched;
    private volatile ServerAddress address;
    private volatile HostPort localAddress;
    private volatile Optional<ServerHealth.Refusal> refusal = Optional.empty();
    private StartProgress progress = new StartProgress();
    private ControlData control;
    private Timelines timelines;
    private AdminSession session;
    private long generation;
    private boolean reloadIsDue;
    private String writtenHba;

    Postmaster(ServerConfig config, CopyFiles files, Programs programs, ServerLinks links, Runnable onExit) {
        this.config = config;
        this.files = files;
        this.programs = programs;
        this.links = links;
        this.onExit = onExit;
    }

    /** Ends what runs, and returns when the new server listens. Its replay goes on. */
    void start(ServerConfig.Feed feed) throws IOException, InterruptedException {
        kill();
        programs.requireEngine();
        programs.requireVersionOfData();
        files.prepare();
        control = programs.controlData();
        timelines = new Timelines(files, control.timeline());
        timelines.removeUnreached();
        files.markStandby();
        config.extensionSettings = programs.prepareExtensions(config.allowedExtensions());
        StartSettings wanted = StartSettings.of(config.options());
        Map<String, String> former = config.started.values().equals(wanted.values()) ? Map.of() : config.started.values();
        try {
            start(feed, wanted);
            refusal = Optional.empty();
        } catch (IOException e) {
            if (wanted.values().equals(former)) {
                throw e;
            }
            kill();
            start(feed, new StartSettings(former, wanted.restarts()));
            LOG.warn("the server in {} starts only without {}: {}", files.directory, wanted.values(), e.getMessage());
            refusal = Optional.of(new ServerHealth.Refusal(wanted, e.getMessage()));
        }
    }

    private void start(ServerConfig.Feed feed, StartSettings settings) throws IOException, InterruptedException {
        config.started = settings;
        config.reset(feed, control.maxConnections());
        InetAddress host = InetAddress.getByName(links.listenHost());
        config.listenHost = host.getHostAddress();
        config.loadsStatistics = true;
        for (int races = 0; !listen(host); races++) {
            if (config.loadsStatistics && hasSaid("FATAL: .*" + ServerConfig.STATISTICS)) {
                LOG.info("the server in {} starts without {}, which it cannot load", files.directory, ServerConfig.STATISTICS);
                config.loadsStatistics = false;
            } else if (races < MAX_PORT_RACES && hasSaid("Address already in use")) {
                config.port = 0;
            } else {
                throw takeFailure();
            }
        }
    }

    private boolean hasSaid(String pattern) throws InterruptedException {
        return child.tail().stream().anyMatch(Pattern.compile(pattern).asPredicate());
    }

    private boolean listen(InetAddress host) throws IOException, InterruptedException {
        config.port = freePort(host);
        address = links.publish(config.port);
        String loopback = config.listenHost.contains(":") ? "::1" : "127.0.0.1";
        localAddress = new HostPort(host.isAnyLocalAddress() ? loopback : config.listenHost, config.port);
        writeConfig();
        StartProgress started = new StartProgress();
        progress = started;
        watched = started;
        child = programs.startPostmaster(outputFor(started), () -> {
            if (watched == started && started.isListening()) {
                onExit.run();
            }
        });
        Deadline deadline = new Deadline(LISTEN_TIMEOUT);
        while (!started.isListening() && child.isAlive()) {
            deadline.pauseOrFail("PostgreSQL has not opened its port");
        }
        return started.isListening();
    }

    private Child.Output outputFor(StartProgress started) {
        return new Child.Output() {
            @Override
            public void line(String text) {
                started.accept(text);
                if (!cancelledWaits.scan(text)) {
                    programs.log.append(text);
                }
            }

            @Override
            public void pieceOfLongLine(String text) {
                cancelledWaits.scan(text);
            }
        };
    }

    /** The last one if that is free. Otherwise it begins at random, so that servers which start together seldom meet. */
    private int freePort(InetAddress host) throws IOException {
        int first = config.settings.firstPort();
        int count = config.settings.lastPort() - first + 1;
        int offset = config.port == 0 ? ThreadLocalRandom.current().nextInt(count) : config.port - first;
        BindException refusal = null;
        for (int tried = 0; tried < count; tried++) {
            try (ServerSocket probe = new ServerSocket(first + (offset + tried) % count, 1, host)) {
                return probe.getLocalPort();
            } catch (BindException e) {
                refusal = e;
            }
        }
        throw new IOException("no port from " + first + " to " + config.settings.lastPort() + " is free on "
                + host.getHostAddress() + " (lazuli.database.ports)", refusal);
    }

    /** Runs statements in a server that nobody can reach. It writes WAL on its present timeline. */
    void runSingleUser(String statements) throws IOException, InterruptedException {
        prepareSingleUser();
        programs.runSingleUser(statements, Meanwhile.NOTHING, "--wal_keep_size=" + EngineSettings.MAX_BYTES + "B");
    }

    /**
     * The same after a replay of all WAL that leads to this timeline. It writes WAL on the next one, and removes the old.
     *
     * @return the last lines of its output
     */
    List<String> recoverSingleUser(int timeline, String statements, Meanwhile meanwhile)
            throws IOException, InterruptedException {
        prepareSingleUser();
        files.write(files.data.resolve("recovery.signal"), "");
        return programs.runSingleUser(statements, meanwhile, "--restore_command=" + PendingWal.RESTORE_COMMAND,
                "--recovery_target_timeline=" + timeline, "--hot_standby=off", "--wal_keep_size=0", "--wal_recycle=off");
    }

    private void prepareSingleUser() throws IOException, InterruptedException {
        kill();
        files.prepare();
        files.removeStandbySignal();
        config.extensionSettings = programs.prepareExtensions(config.allowedExtensions());
        config.started = StartSettings.NONE;
        config.reset(ServerConfig.Feed.NONE, 0);
        writeConfig();
    }

    /** Writes the configuration. If the server is open, each of its processes has been signalled when this returns. */
    void reload() throws IOException, InterruptedException {
        if (!isOpen()) {
            writeConfig();
            signal("HUP");
            return;
        }
        // The postmaster signals its children one by one. When it begins a second round, the first is complete.
        reloadOwnSession();
        reloadOwnSession();
    }

    private void reloadOwnSession() throws IOException, InterruptedException {
        writeConfig();
        session().exists("select pg_reload_conf()");
        Deadline deadline = new Deadline(RELOAD_TIMEOUT);
        while (!session().exists("select where current_setting('lazuli.generation')::bigint = ?", generation)) {
            deadline.pauseOrFail("PostgreSQL has not read " + files.config);
        }
    }

    private void writeConfig() throws IOException, InterruptedException {
        String hba = config.hbaText();
        if (!hba.equals(writtenHba)) {
            files.write(files.hba, hba);
            writtenHba = hba;
        }
        files.write(files.config, config.text(++generation));
    }

    /** The kept connection. */
    AdminSession session() throws IOException, InterruptedException {
        requireRunning();
        if (session == null || session.isClosed()) {
            try {
                session = AdminSession.open(localAddress(), files.password());
            } catch (IOException e) {
                throw isRunning() && STATES_OF_DAMAGE.contains(AdminSession.state(e)) ? new DamagedException(e.getMessage()) : e;
            }
        }
        return session;
    }

    HostPort localAddress() {
        return localAddress;
    }

    /** One more connection, for any thread. */
    AdminSession connect(String database) throws IOException, InterruptedException {
        requireRunning();
        return AdminSession.open(localAddress, database, files.password(), programs.majorVersion);
    }

    /** Stands for the present run of the server, for any thread. It is empty unless the server listens. */
    Optional<StartProgress> run() {
        return Optional.ofNullable(watched).filter(present -> present.isListening() && isRunning());
    }

    Optional<ServerHealth.Refusal> refusal() {
        return refusal;
    }

    /** Returns whether it is new. */
    boolean tune(Definition definition) {
        DatabaseOptions before = config.options();
        boolean isNew = !config.definition.equals(Optional.of(definition));
        config.definition = Optional.of(definition);
        reloadIsDue |= before.scratch() != config.options().scratch() || !before.settings().equals(config.options().settings());
        refusal = refusal.filter(known -> known.settings().equals(StartSettings.of(definition.options())));
        return isNew;
    }

    void reloadIfDue() throws IOException, InterruptedException {
        if (reloadIsDue && isOpen()) {
            reload();
            reloadIsDue = false;
        }
    }

    /** Follows the hold of the archive, and the settings of the database. */
    void keepWal(long endLsn) throws InterruptedException {
        reloadIsDue |= config.holdWal(endLsn);
        try {
            reloadIfDue();
        } catch (IOException e) {
            LOG.debug("the server in {} gets its configuration later", files.directory, e);
        }
    }

    void signal(String signal) throws IOException, InterruptedException {
        requireRunning();
        child.signal(signal);
    }

    void requireRunning() throws IOException {
        if (!isRunning()) {
            throw new IOException("PostgreSQL does not run; see " + files.log);
        }
    }

    boolean isRunning() {
        return pid() != 0;
    }

    /** Whether the server has ended by itself. */
    boolean hasFailed() {
        return watched != null && child != null && !child.isAlive();
    }

    /** Explains a failed start, once. */
    IOException takeFailure() throws IOException, InterruptedException {
        Child ended = child;
        kill();
        return StartProgress.failure(ended.exitCode(), ended.tail());
    }

    /** Whether the WAL has told of a primary with more connections. The replay then needs a restart. */
    boolean needsMoreConnections() throws IOException, InterruptedException {
        return programs.controlData().maxConnections() > config.maxConnections;
    }

    boolean isOpen() {
        return progress.isOpen();
    }

    StartProgress progress() {
        return progress;
    }

    /** As it was at the start. */
    ControlData control() {
        return control;
    }

    Timelines timelines() {
        return timelines;
    }

    long pid() {
        Child running = child;
        return running != null && running.isAlive() ? running.pid() : 0;
    }

    ServerAddress address() {
        return address;
    }

    void stop() throws IOException, InterruptedException {
        if (!end("INT", STOP_TIMEOUT)) {
            LOG.warn("PostgreSQL in {} has not stopped within {} s, so it is killed", files.directory, STOP_TIMEOUT.toSeconds());
        }
    }

    /** SIGQUIT comes first, because only then the server gives back its shared memory. */
    void kill() throws IOException, InterruptedException {
        end("QUIT", QUIT_TIMEOUT);
    }

    /** False if it took SIGKILL. */
    private boolean end(String signal, Duration timeout) throws IOException, InterruptedException {
        watched = null;
        writtenHba = null;
        if (session != null) {
            session.close();
        }
        cancelledWaits.close();
        Child ending = child;
        boolean obeyed = ending == null;
        if (ending != null) {
            try {
                ending.signal(signal);
                obeyed = ending.awaitExit(timeout);
            } catch (IOException e) {
                LOG.warn("cannot signal PostgreSQL in {}", files.directory, e);
            } finally {
                ending.kill();
                child = null;
            }
        }
        programs.processes().killAll();
        if (ending != null) {
            // No line may reach the log after this, because the caller may delete the directory.
            ending.tail();
        }
        afterEnd.run();
        return obeyed;
    }
}
