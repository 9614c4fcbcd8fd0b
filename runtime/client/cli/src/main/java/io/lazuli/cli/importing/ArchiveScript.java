package io.lazuli.cli.importing;

import io.lazuli.cli.terminal.ByteCount;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Console;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The script that {@code pg_restore} makes of an archive. It ends only if the whole archive was read, and fails otherwise. */
final class ArchiveScript extends FilterInputStream {

    private static final int PROGRESS_STEP_BYTES = 1 << 20;

    private final PostgresProgram.Run run;
    private final CompletableFuture<Optional<IOException>> feeding;
    /** The size of a directory says little about that of its script. */
    private final Optional<Console> counting;
    private final Optional<DirectoryView> view;
    private long doneBytes;

    private ArchiveScript(PostgresProgram.Run run, InputStream archive, Optional<Console> counting,
            Optional<DirectoryView> view) {
        super(run.process().getInputStream());
        this.run = run;
        this.counting = counting;
        this.view = view;
        feeding = CompletableFuture.supplyAsync(() -> feed(archive, run.process().getOutputStream()), PostgresProgram::inThread);
    }

    /** The option --create brings the settings of the database. */
    static InputStream open(ImportFile file, Console console, Map<String, String> environment) throws IOException {
        PostgresProgram program = PostgresProgram.newest("pg_restore", environment);
        String format = "--format=" + file.format().label();
        if (file.format() == ImportFile.Format.DIRECTORY) {
            DirectoryView view = DirectoryView.of(file.path());
            try {
                ArchiveCheck.ofDirectory(file.path(), console);
                return new ArchiveScript(program.start(List.of("--create", "--file=-", format, view.path().toString()),
                        environment), nullInputStream(), Optional.of(console), Optional.of(view));
            } catch (IOException | RuntimeException e) {
                view.close();
                throw e;
            }
        }
        if (file.format() == ImportFile.Format.TAR) {
            try (InputStream tar = file.open(console, "checking")) {
                ArchiveCheck.ofTar(tar);
            }
        }
        InputStream archive = file.open(console, "importing");
        return new ArchiveScript(program.start(List.of("--create", "--file=-", format), environment), archive,
                Optional.empty(), Optional.empty());
    }

    /** Returns why the file could not be read. */
    private static Optional<IOException> feed(InputStream archive, OutputStream program) {
        byte[] bytes = new byte[ImportFile.HEAD_BYTES];
        Optional<IOException> unread = Optional.empty();
        try (archive; program) {
            while (unread.isEmpty()) {
                int count = 0;
                try {
                    count = archive.read(bytes);
                } catch (IOException e) {
                    unread = Optional.of(e);
                }
                if (count < 0) {
                    break;
                }
                program.write(bytes, 0, count);
            }
            return unread;
        } catch (IOException brokenPipe) {
            // The program does not need the end of a tar file. Its status tells whether it has had enough.
            return unread;
        }
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
        int count = super.read(bytes, offset, length);
        if (count < 0) {
            requireSuccess();
        } else if ((doneBytes + count) / PROGRESS_STEP_BYTES > doneBytes / PROGRESS_STEP_BYTES) {
            counting.ifPresent(console -> console.progress("importing: " + ByteCount.of(doneBytes)));
        }
        doneBytes += count;
        return count;
    }

    private void requireSuccess() throws IOException {
        Optional<String> failure = run.failure().map(text -> view.map(files -> files.withoutPath(text)).orElse(text));
        if (failure.isPresent() && failure.get().contains("unsupported version")) {
            throw new CliException("it needs the pg_restore of the version that made it, and " + run.program().file()
                    + " is only " + run.program().version() + "; " + PostgresProgram.howToInstall("-VERSION"));
        }
        if (failure.isPresent()) {
            throw new CliException("the dump is cut off, damaged or not for this pg_restore: " + failure.get());
        }
        Optional<IOException> unread = feeding.join();
        if (unread.isPresent()) {
            throw unread.get();
        }
    }

    @Override
    public void close() throws IOException {
        run.process().destroyForcibly();
        if (view.isPresent()) {
            view.get().close();
        }
    }
}
