package io.lazuli.database.query;

import io.lazuli.api.ApiJson;
import io.lazuli.api.Download;
import io.lazuli.api.database.QueryApi.Column;
import io.lazuli.api.database.QueryApi.Format;
import io.lazuli.kernel.files.UncheckedIo;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a result on disk until it is sent. So a slow client holds no session, and a failure is still an error and no short file.
 * The file has no name, so a crash leaves nothing.
 */
final class ResultFile implements RowSink, Closeable {

    private static final Logger LOG = LoggerFactory.getLogger(ResultFile.class);

    private final Format format;
    private final FileChannel file;
    private final Runnable whenClosed;
    private final CompletableFuture<Void> closed = new CompletableFuture<>();
    private OutputStream out;
    private Sheet sheet;

    ResultFile(Path directory, Format format, Runnable whenClosed) throws IOException {
        this.format = format;
        this.whenClosed = whenClosed;
        file = FileChannel.open(Files.createTempFile(directory, "result-", ""),
                StandardOpenOption.READ, StandardOpenOption.WRITE, StandardOpenOption.DELETE_ON_CLOSE);
    }

    @Override
    public void begin(List<Column> columns) {
        UncheckedIo.run(() -> {
            out = new BufferedOutputStream(Channels.newOutputStream(file.truncate(0)));
            sheet = switch (format) {
                case CSV -> new CsvSheet(columns, out);
                case XLSX -> new XlsxSheet(columns, out);
            };
        });
    }

    @Override
    public void add(List<String> row) {
        UncheckedIo.run(() -> sheet.add(row));
    }

    /** @param cutOff empty if the result is complete */
    Download finish(String name, String cutOff) throws IOException {
        String lacks = sheet.finish(cutOff);
        out.flush();
        return new Download(name + "." + ApiJson.word(format), switch (format) {
            case CSV -> "text/csv; charset=utf-8";
            case XLSX -> "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet";
        }, file, file.size(), lacks, this);
    }

    /** So a slow client cannot keep the place and the room on the disk. The next read of the download fails. */
    void closeAfter(Duration time) {
        CompletableFuture<Void> inTime = new CompletableFuture<Void>().orTimeout(time.toMillis(), TimeUnit.MILLISECONDS);
        closed.thenAccept(inTime::complete);
        inTime.exceptionallyAsync(late -> {
            LOG.info("a download is broken off, because its client has not read it within {} s", time.toSeconds());
            try {
                close();
            } catch (IOException e) {
                LOG.warn("cannot close the file of a download", e);
            }
            return null;
        }, Thread::startVirtualThread);
    }

    @Override
    public void close() throws IOException {
        if (closed.complete(null)) {
            try {
                file.close();
            } finally {
                whenClosed.run();
            }
        }
    }
}
