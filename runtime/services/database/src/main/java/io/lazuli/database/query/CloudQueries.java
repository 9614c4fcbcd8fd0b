package io.lazuli.database.query;

import io.lazuli.api.ApiException;
import io.lazuli.api.Download;
import io.lazuli.api.database.QueryApi.CutOff;
import io.lazuli.api.database.QueryApi.Format;
import io.lazuli.api.database.QueryApi.Query;
import io.lazuli.api.database.QueryApi.Result;
import io.lazuli.database.query.Runner.Outcome;
import io.lazuli.database.query.Servers.Found;
import io.lazuli.database.routes.DatabaseOperations.Named;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.DataDisk;
import io.lazuli.kernel.files.UncheckedIo;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Gives each query its place and its limits, and its result a form. */
final class CloudQueries implements Queries {

    /** Quotes and apostrophes can make a file larger than its rows. */
    private static final int FILE_GROWTH = 2;

    /**
     * Where results wait until they are sent.
     *
     * @param reserveBytes stay free on its disk
     */
    record Spool(Path directory, DataDisk disk, long reserveBytes) {}

    private final QuerySettings settings;
    private final Servers servers;
    private final Runner runner;
    private final QueryLimiter running;
    private final QueryLimiter files;
    private final Spool spool;
    private final Clock clock;

    CloudQueries(QuerySettings settings, Servers servers, Runner runner, QueryLimiter running, Spool spool, Clock clock) {
        this.settings = settings;
        this.servers = servers;
        this.runner = runner;
        this.running = running;
        this.files = new QueryLimiter(settings.maxRunning(), settings.maxWait(), "downloads");
        this.spool = spool;
        this.clock = clock;
    }

    @Override
    public void check(Named database, Query query) {
        run(BoundSql.of(query).explained(), servers.find(database), settings.shown().withRows(1), new CollectedRows());
    }

    @Override
    public Result run(Named database, Query query, int maxRows) {
        long startNanos = clock.nanos();
        CollectedRows result = new CollectedRows();
        Outcome outcome = run(BoundSql.of(query), servers.find(database), settings.shown().withRows(maxRows), result);
        return new Result(result.columns(), result.rows(), outcome.cutOff().orElse(null), outcome.server().server().node(),
                !outcome.server().primary(), TimeUnit.NANOSECONDS.toMillis(clock.nanos() - startNanos));
    }

    @Override
    public Download download(Named database, Query query, Format format, String name) {
        BoundSql sql = BoundSql.of(query);
        Found found = servers.find(database);
        return UncheckedIo.get(() -> {
            Limits limits = fileLimits(format);
            ResultFile file = newFile(found.definition().project(), format);
            Download download = fill(file, name, () -> run(sql, found, limits, file));
            file.closeAfter(settings.sendTimeout());
            return download;
        });
    }

    @Override
    public Download scheduled(Named database, Query query, String name) {
        BoundSql sql = BoundSql.of(query);
        Found found = servers.find(database);
        return UncheckedIo.get(() -> {
            Limits limits = fileLimits(Format.CSV);
            ResultFile file = new ResultFile(spool.directory(), Format.CSV, () -> { });
            return fill(file, name, () -> runner.run(found, sql, limits, file));
        });
    }

    private static Download fill(ResultFile file, String name, Supplier<Outcome> query) throws IOException {
        try {
            return file.finish(name, query.get().cutOff().map(CutOff::message).orElse(""));
        } catch (IOException | RuntimeException e) {
            file.close();
            throw e;
        }
    }

    private Outcome run(BoundSql sql, Found database, Limits limits, RowSink sink) {
        running.take(database.definition().project());
        try {
            return runner.run(database, sql, limits, sink);
        } finally {
            running.release(database.definition().project());
        }
    }

    private ResultFile newFile(String project, Format format) throws IOException {
        files.take(project);
        try {
            return new ResultFile(spool.directory(), format, () -> files.release(project));
        } catch (IOException e) {
            files.release(project);
            throw e;
        }
    }

    /** Each file gets an equal share of the disk. */
    private Limits fileLimits(Format format) throws IOException {
        long bytes = (spool.disk().freeBytes() - spool.reserveBytes()) / (settings.maxRunning() + MAX_SCHEDULED) / FILE_GROWTH;
        if (bytes <= 0) {
            throw ApiException.busy("the disk of this node has no room for a download");
        }
        return settings.downloaded().withBytes(bytes).withRows(format == Format.XLSX ? XlsxSheet.MAX_ROWS : Integer.MAX_VALUE);
    }
}
