package io.lazuli.samples.teamsite.sheets;

import io.lazuli.samples.teamsite.base.Formats;
import io.lazuli.samples.teamsite.base.Refusal;
import io.lazuli.samples.teamsite.lists.Lists;
import io.lazuli.samples.teamsite.lists.Row;
import io.lazuli.samples.teamsite.lists.RowQuery;
import io.lazuli.samples.teamsite.lists.Rows;
import io.lazuli.samples.teamsite.lists.TeamList;
import io.lazuli.samples.teamsite.lists.ViewSpec;
import io.lazuli.samples.teamsite.lists.Views;
import io.lazuli.samples.teamsite.sites.Membership;
import io.lazuli.samples.teamsite.web.Downloads;
import jakarta.servlet.http.HttpServletResponse;
import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import org.springframework.stereotype.Controller;
import org.springframework.util.MultiValueMap;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;

/**
 * Downloads of a view and of a contact. A view goes to a file first, so that no connection to the database waits for a client.
 */
@Controller
@RequestMapping("/sites/{site}")
public final class ExportPages {
    private static final int MAX_WRITTEN_AT_ONCE = 2;
    private static final int MAX_SENT_AT_ONCE = 8;
    private static final int MAX_SENT_PER_PERSON = 2;
    private static final Duration MAX_SENDING_TIME = Duration.ofMinutes(30);
    private static final int CHUNK_BYTES = 16 << 10;
    private static final long MAX_BYTES = 256L << 20;

    private final Turns writing = new Turns(MAX_WRITTEN_AT_ONCE, "export");
    private final Turns sending = new Turns(MAX_SENT_AT_ONCE, "download");
    private final Lists lists;
    private final Rows rows;
    private final Views views;
    private final Exports exports;
    private final Clock clock;

    public ExportPages(Lists lists, Rows rows, Views views, Exports exports, Clock clock) {
        this.lists = lists;
        this.rows = rows;
        this.views = views;
        this.exports = exports;
        this.clock = clock;
    }

    @GetMapping("/lists/{listId}/export")
    public void view(Membership member, @PathVariable long listId, @RequestParam Exports.Format format,
            @RequestParam MultiValueMap<String, String> spec, HttpServletResponse response) {
        RowQuery query = views.resolve(lists.require(member.site(), listId), ViewSpec.of(spec), member.person());
        sending.take(member.person().id(), MAX_SENT_PER_PERSON, () -> {
            // On Linux the file loses its name at once, so a killed process leaves nothing behind.
            try (FileChannel file = FileChannel.open(Files.createTempFile("export", null),
                    StandardOpenOption.READ, StandardOpenOption.WRITE, StandardOpenOption.DELETE_ON_CLOSE)) {
                long size = writing.take(() -> spool(query, format, file));
                Downloads.begin(response, format.fileName(query.list().name()), format.contentType());
                response.setContentLengthLong(size);
                send(Channels.newInputStream(file.position(0)), response.getOutputStream(), clock);
                return size;
            }
        });
    }

    /** The server itself ends a write that makes no progress. */
    static void send(InputStream file, OutputStream out, InstantSource clock) throws IOException {
        Instant deadline = clock.instant().plus(MAX_SENDING_TIME);
        for (byte[] chunk = file.readNBytes(CHUNK_BYTES); chunk.length > 0; chunk = file.readNBytes(CHUNK_BYTES)) {
            if (clock.instant().isAfter(deadline)) {
                throw new IOException("A download can take " + MAX_SENDING_TIME.toMinutes() + " minutes.");
            }
            out.write(chunk);
        }
    }

    /** Returns the size. */
    private long spool(RowQuery query, Exports.Format format, FileChannel file) throws IOException {
        OutputStream out = new BufferedOutputStream(Channels.newOutputStream(file)) {
            @Override
            public void close() throws IOException {
                flush();
            }
        };
        exports.write(query.list(), writer -> views.forEachBatch(query, writer.andThen(written -> requireRoom(file))), format,
                out);
        out.close();
        return file.size();
    }

    private static void requireRoom(FileChannel file) {
        try {
            if (file.size() > MAX_BYTES) {
                throw Refusal.tooLarge("An export can have " + Formats.bytes(MAX_BYTES) + ". Filter the view.");
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @GetMapping("/rows/{id}/vcard")
    public void card(Membership member, @PathVariable long id, HttpServletResponse response) throws IOException {
        Row row = rows.find(member.site(), id).orElseThrow(Refusal::notFound);
        TeamList list = lists.require(member.site(), row.listId());
        ByteArrayOutputStream card = new ByteArrayOutputStream();
        exports.write(list, writer -> writer.accept(List.of(row)), Exports.Format.VCARD, card);
        Downloads.begin(response, Exports.Format.VCARD.fileName(row.value(list.title())), Exports.Format.VCARD.contentType());
        card.writeTo(response.getOutputStream());
    }
}
