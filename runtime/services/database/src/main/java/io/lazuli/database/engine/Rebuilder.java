package io.lazuli.database.engine;

import io.lazuli.database.model.DatabaseLocale;
import io.lazuli.database.model.Definition;
import io.lazuli.database.model.Server.WalRelation;
import io.lazuli.database.model.WalPosition;
import java.io.IOException;
import java.nio.file.Files;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Makes, copies and rewinds a data directory. A durable marker says that it has no data until the work is complete. */
final class Rebuilder {

    private static final Logger LOG = LoggerFactory.getLogger(Rebuilder.class);
    private static final int PASSWORD_BYTES = 24;
    private static final int FIRST_WITH_BUILTIN_LOCALE = 17;
    private static final Duration REPLAY_TIMEOUT = Duration.ofHours(6);
    /** How often a copy may ask its source in vain for the WAL that makes it consistent. */
    private static final int MAX_WAITS_FOR_WAL = 200;

    private final CopyFiles files;
    private final Programs programs;
    private final Postmaster postmaster;
    private final Standby standby;

    Rebuilder(CopyFiles files, Programs programs, Postmaster postmaster, Standby standby) {
        this.files = files;
        this.programs = programs;
        this.postmaster = postmaster;
        this.standby = standby;
    }

    /** For the superuser. */
    static String newPassword() {
        byte[] password = new byte[PASSWORD_BYTES];
        new SecureRandom().nextBytes(password);
        return HexFormat.of().formatHex(password);
    }

    /** The collation of the C library stays C in all of them, so that {@code LIKE 'ab%'} seeks in a plain index where it can. */
    private List<String> localeArguments(String locale) {
        String letters = "--lc-ctype=" + (Installations.isMac() ? "en_US.UTF-8" : DatabaseLocale.UNICODE);
        if (DatabaseLocale.isLanguage(locale)) {
            return List.of(letters, "--locale-provider=icu", "--icu-locale=" + locale);
        } else if (locale.equals(DatabaseLocale.C)) {
            return List.of();
        }
        return programs.majorVersion < FIRST_WITH_BUILTIN_LOCALE ? List.of(letters)
                : List.of(letters, "--locale-provider=builtin", "--builtin-locale=" + DatabaseLocale.UNICODE);
    }

    void initialize(String database) throws IOException, InterruptedException {
        postmaster.kill();
        files.reset(newPassword());
        programs.run("initdb", Stream.concat(Stream.of("--pgdata=" + files.data, "--username=" + Definition.ADMIN,
                "--pwfile=" + files.passwordFile, "--auth=scram-sha-256", "--encoding=UTF8", "--locale=C", "--data-checksums",
                "--no-instructions", "--no-sync"), localeArguments(postmaster.config.options().locale()).stream())
                .toArray(String[]::new));
        postmaster.runSingleUser(Accounts.firstStatements(database));
        programs.syncData();
        files.markFinished();
    }

    /** @param onReset runs when the former data are gone */
    void copy(Source source, String slot, Runnable onReset) throws IOException, InterruptedException {
        boolean unchecked = BadPages.mustBeCopied(source);
        postmaster.kill();
        Slots.claim(source.session(), slot);
        files.reset(source.upstream().password());
        onReset.run();
        List<String> arguments = new ArrayList<>(List.of("--pgdata=" + files.data, "--dbname=" + toolConninfo(source),
                "--slot=" + slot, "--wal-method=stream", "--checkpoint=fast", "--no-manifest", "--no-password", "--no-sync",
                "--progress"));
        if (unchecked) {
            LOG.warn("the primary {} has damaged pages, and {} gets them too", source.upstream(), files.directory);
            arguments.add("--no-verify-checksums");
        }
        try {
            programs.run("pg_basebackup", arguments.toArray(String[]::new));
        } catch (IOException e) {
            if (BadPages.haveCaused(e)) {
                BadPages.report(source);
            }
            throw e;
        }
        if (unchecked) {
            BadPages.inherit(files);
        }
        finish(source, ServerConfig.Feed.NONE);
    }

    void rewind(Source source, String slot) throws IOException, InterruptedException {
        WalPosition end = awaitFence();
        if (source.walRelation(
                postmaster.control().systemId(), postmaster.timelines().reached(), end.lsn()) != WalRelation.DIVERGED) {
            throw new IOException("the copy has not diverged from " + source.upstream() + " within the WAL that is kept");
        }
        Slots.claim(source.session(), slot);
        // pg_rewind 15 takes both timelines from the last checkpoints.
        source.session().checkpoint();
        files.markUnfinished();
        // pg_rewind needs a clean shutdown. Its own crash recovery would recycle the WAL that it reads next.
        postmaster.runSingleUser("");
        if (programs.controlData().checkpoint().compareTo(end) < 0) {
            throw new IOException("the copy cannot be rewound, because its crash recovery has not reached " + end);
        }
        programs.run("pg_rewind", "--target-pgdata=" + files.data, "--source-server=" + toolConninfo(source),
                "--no-ensure-shutdown", "--no-sync", "--progress");
        if (!Files.exists(files.data.resolve("backup_label"))) {
            throw new IOException("pg_rewind has not found where the copy has diverged");
        }
        // The copy is consistent at the source's insert position, which an idle source might not flush or pass.
        source.session().flushWal();
        finish(source, new ServerConfig.Feed(conninfo(source), slot));
    }

    /** Both programs set the point of consistency beyond all that the source had when they began. */
    private void finish(Source source, ServerConfig.Feed feed) throws IOException, InterruptedException {
        source.requirePrimary();
        programs.syncData();
        standby.forgetPosition();
        standby.start(feed);
        Deadline deadline = new Deadline(REPLAY_TIMEOUT);
        while (postmaster.config.follows() && !postmaster.progress().isConsistent()) {
            if (postmaster.hasFailed()) {
                throw postmaster.takeFailure();
            }
            if (postmaster.progress().waitsForWal() > MAX_WAITS_FOR_WAL) {
                throw new IOException("the rewound copy gets no WAL from " + source.upstream() + "; see " + files.log);
            }
            source.requirePrimary();
            deadline.pauseOrFail("the rewound copy has not become consistent");
        }
        WalPosition end = awaitFence();
        if (end.timeline() != source.upstream().timeline()) {
            throw new IOException("the copy of " + source.upstream() + " ends at " + end);
        }
        files.markFinished();
    }

    private WalPosition awaitFence() throws IOException, InterruptedException {
        Deadline deadline = new Deadline(REPLAY_TIMEOUT);
        Optional<WalPosition> end = standby.fence();
        while (end.isEmpty()) {
            deadline.pauseOrFail("the copy has not replayed its WAL");
            end = standby.fence();
        }
        return end.get();
    }

    /** The tag is never the name of a synchronous standby. */
    private String conninfo(Source source) {
        return ServerConfig.conninfo(source.address(), programs.processes().tag());
    }

    /** A disk that is busy with the copy delays the answers to the source. */
    private String toolConninfo(Source source) {
        return conninfo(source) + " options='-c wal_sender_timeout=2min'";
    }
}
