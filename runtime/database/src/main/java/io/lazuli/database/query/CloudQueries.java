package io.lazuli.database.query;

import io.lazuli.api.ApiException;
import io.lazuli.api.Download;
import io.lazuli.api.database.QueryApi.Column;
import io.lazuli.api.database.QueryApi.CutOff;
import io.lazuli.api.database.QueryApi.Format;
import io.lazuli.api.database.QueryApi.Query;
import io.lazuli.api.database.QueryApi.Result;
import io.lazuli.database.query.Runner.Outcome;
import io.lazuli.database.routes.DatabaseOperations.Named;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.DataDisk;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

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

    private static final class Collected implements RowSink {

        private final List<List<String>> rows = new ArrayList<>();
        private List<Column> columns = List.of();

        @Override
        public void begin(List<Column> described) {
            columns = described;
            rows.clear();
        }

        @Override
        public void add(List<String> row) {
            rows.add(row);
        }
    }

    private final QuerySettings settings;
    private final Servers servers;
    private final Runner runner;
    private final Places running;
    private final Places files;
    private final Spool spool;
    private final Clock clock;

    CloudQueries(QuerySettings settings, Servers servers, Runner runner, Places running, Spool spool, Clock clock) {
        this.settings = settings;
        this.servers = servers;
        this.runner = runner;
        this.running = running;
        this.files = new Places(settings.maxRunning(), settings.maxWait(), "downloads");
        this.spool = spool;
        this.clock = clock;
    }

    @Override
    public void check(Named database, Query query) {
        run(database, BoundSql.of(query).explained(), settings.shown().withRows(1), new Collected());
    }

    @Override
    public Result run(Named database, Query query, int maxRows) {
        long startNanos = clock.nanos();
        Collected result = new Collected();
        Outcome outcome = run(database, BoundSql.of(query), settings.shown().withRows(maxRows), result);
        return new Result(result.columns, result.rows, outcome.cutOff().orElse(null), outcome.server().server().node(),
                !outcome.server().primary(), TimeUnit.NANOSECONDS.toMillis(clock.nanos() - startNanos));
    }

    @Override
    public Download download(Named database, Query query, Format format, String name) {
        BoundSql sql = BoundSql.of(query);
        try {
            Limits limits = settings.downloaded().withBytes(roomBytes())
                    .withRows(format == Format.XLSX ? XlsxSheet.MAX_ROWS : Integer.MAX_VALUE);
            ResultFile file = newFile(database.name(), format);
            try {
                return file.finish(name, run(database, sql, limits, file).cutOff().map(CutOff::message).orElse(""));
            } catch (IOException | RuntimeException e) {
                file.close();
                throw e;
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Outcome run(Named database, BoundSql sql, Limits limits, RowSink sink) {
        running.take(database.name());
        try {
            return runner.run(servers.find(database), sql, limits, sink);
        } finally {
            running.giveBack(database.name());
        }
    }

    private ResultFile newFile(String database, Format format) throws IOException {
        files.take(database);
        try {
            return new ResultFile(spool.directory(), format, () -> files.giveBack(database));
        } catch (IOException e) {
            files.giveBack(database);
            throw e;
        }
    }

    /** The share of one file. */
    private long roomBytes() throws IOException {
        long bytes = (spool.disk().freeBytes() - spool.reserveBytes()) / settings.maxRunning() / FILE_GROWTH;
        if (bytes <= 0) {
            throw ApiException.busy("the disk of this node has no room for a download");
        }
        return bytes;
    }
}
