package io.lazuli.database.engine;

import io.lazuli.database.model.CancelledWaits;
import io.lazuli.database.model.Definition;
import io.lazuli.database.model.DiskPressure;
import io.lazuli.database.model.Server;
import io.lazuli.database.model.ServerAddress;
import io.lazuli.database.model.ServerHealth;
import io.lazuli.database.model.ServerLinks;
import io.lazuli.database.model.Upstream;
import io.lazuli.database.model.WalPosition;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** Passes each call to the part for the server's present role. */
final class PostgresServer implements Server {

    private final String database;
    private final CopyFiles files;
    private final Programs programs;
    private final ServerLinks links;
    private final Postmaster postmaster;
    private final Standby standby;
    private final Rebuilder rebuilder;
    private final Usage usage;
    private final Probe probe;
    /** Null unless a promotion has begun since the last start. */
    private Primary primary;

    PostgresServer(String database, CopyFiles files, Programs programs, ServerLinks links, Postmaster postmaster) {
        this.database = database;
        this.files = files;
        this.programs = programs;
        this.links = links;
        this.postmaster = postmaster;
        standby = new Standby(postmaster, files);
        rebuilder = new Rebuilder(files, programs, postmaster, standby);
        usage = new Usage(files);
        probe = new Probe(database, files, postmaster, programs);
        postmaster.afterEnd = probe::serverHasEnded;
    }

    @Override
    public boolean hasData() {
        return CopyFiles.hasData(files.directory);
    }

    @Override
    public boolean isForeign() {
        return files.isForeign();
    }

    @Override
    public void markForeign() throws IOException {
        files.markForeign();
    }

    @Override
    public void tune(Definition definition) {
        if (postmaster.tune(definition)) {
            probe.hurry();
        }
    }

    @Override
    public ServerHealth checkup() {
        return probe.checkup();
    }

    @Override
    public CancelledWaits cancelledWaits() {
        return postmaster.cancelledWaits;
    }

    @Override
    public List<String> log(int maxEntries) throws IOException {
        return programs.log.read(maxEntries);
    }

    @Override
    public void initialize() throws IOException, InterruptedException {
        programs.requireEngine();
        endPrimary();
        rebuilder.initialize(database);
    }

    @Override
    public Optional<WalPosition> fence() throws IOException, InterruptedException {
        endPrimary();
        requireData();
        return standby.fence();
    }

    @Override
    public WalRelation compare(Upstream upstream) throws IOException, InterruptedException {
        requireStandby();
        WalPosition position = standby.position();
        if (position.equals(WalPosition.NONE)) {
            throw new IOException("the server in " + files.directory + " still replays its WAL");
        }
        try (Source source = Source.open(upstream, links)) {
            return source.walRelation(postmaster.control().systemId(), postmaster.timelines().reached(), position.lsn());
        }
    }

    @Override
    public void follow(Upstream upstream, String slot, String applicationName) throws IOException, InterruptedException {
        requireStandby();
        try (Source source = Source.open(upstream, links)) {
            String conninfo = ServerConfig.conninfo(source.address(), applicationName);
            standby.follow(new ServerConfig.Feed(conninfo, slot), upstream.timeline());
        }
    }

    @Override
    public void rewind(Upstream upstream, String slot) throws IOException, InterruptedException {
        programs.requireEngine();
        requireData();
        try (Source source = Source.open(upstream, links)) {
            endPrimary();
            rebuilder.rewind(source, slot);
        } finally {
            endUnfinished();
        }
    }

    @Override
    public void copyFrom(Upstream upstream, String slot) throws IOException, InterruptedException {
        programs.requireEngine();
        try (Source source = Source.open(upstream, links)) {
            endPrimary();
            rebuilder.copy(source, slot, probe::dataAreNew);
        } finally {
            endUnfinished();
        }
    }

    @Override
    public void promote(int timeline, Standbys standbys) throws IOException, InterruptedException {
        if (primary == null || primary.timeline != timeline) {
            requireStandby();
            WalPosition end = standby.requireFenced();
            if (timeline <= end.timeline()) {
                throw new IOException("timeline " + timeline + " cannot follow a log that ends at " + end);
            }
            primary = new Primary(timeline, postmaster, files, usage);
        }
        primary.promote(standbys);
    }

    @Override
    public void configure(Definition definition, Standbys standbys) throws IOException, InterruptedException {
        requirePrimary().enforce(standbys);
        tune(definition);
        postmaster.reloadIfDue();
        programs.allowExtensions(postmaster.config.allowedExtensions());
        Accounts.apply(postmaster.session(), definition);
        Readers.apply(postmaster.session(), files.password());
        ScratchDatabases.apply(postmaster, definition);
        RecordedOptions.write(postmaster.session(), definition.options());
        probe.configured(definition);
    }

    @Override
    public void limitWrites(DiskPressure pressure) throws IOException, InterruptedException {
        requirePrimary().limiter.limit(pressure);
    }

    @Override
    public Observation observe() throws IOException, InterruptedException {
        Observation seen = primary == null ? standby.observe(usage) : primary.observe();
        postmaster.keepWal(seen.position().lsn());
        return seen;
    }

    @Override
    public void checkpoint() throws IOException, InterruptedException {
        postmaster.session().checkpoint();
    }

    @Override
    public long pid() {
        return postmaster.pid();
    }

    @Override
    public ServerAddress address() {
        return postmaster.address();
    }

    @Override
    public String password() throws IOException {
        return files.password();
    }

    @Override
    public void stop() throws IOException, InterruptedException {
        postmaster.stop();
    }

    @Override
    public void kill() throws IOException, InterruptedException {
        postmaster.kill();
    }

    void hurryProbe() {
        probe.hurry();
    }

    Seed asSeed() {
        return new Seed(database, files, programs, postmaster, this);
    }

    private void endPrimary() throws IOException, InterruptedException {
        if (primary != null) {
            postmaster.kill();
            primary = null;
        }
    }

    private void endUnfinished() throws IOException, InterruptedException {
        if (!hasData()) {
            postmaster.kill();
        }
    }

    private void requireData() throws IOException, InterruptedException {
        if (!hasData()) {
            postmaster.kill();
            throw new IOException(files.directory + " has no complete data");
        }
    }

    private void requireStandby() throws IOException {
        if (primary != null) {
            throw new IOException("the server in " + files.directory + " is not a standby");
        }
    }

    private Primary requirePrimary() throws IOException {
        if (primary == null) {
            throw new IOException("the server in " + files.directory + " is not a primary");
        }
        return primary;
    }
}
