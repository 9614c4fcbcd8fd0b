package io.lazuli.database.engine;

import io.lazuli.database.model.Server.WalRelation;
import io.lazuli.database.model.ServerLinks;
import io.lazuli.database.model.Upstream;
import io.lazuli.kernel.HostPort;
import java.io.IOException;
import java.util.Optional;

/** A connection to another copy's primary. While it lasts, that address leads to the same server on the same timeline. */
record Source(Upstream upstream, HostPort address, AdminSession session) implements AutoCloseable {

    static Source open(Upstream upstream, ServerLinks links) throws IOException, InterruptedException {
        HostPort address = links.dial(upstream.address());
        Source source = new Source(upstream, address, AdminSession.open(address, upstream.password()));
        try {
            source.requirePrimary();
            return source;
        } catch (IOException e) {
            source.close();
            throw e;
        }
    }

    void requirePrimary() throws IOException, InterruptedException {
        int timeline = session.one(
                "select case when not pg_is_in_recovery() then " + Primary.TIMELINE + " end", row -> row.getInt(1));
        if (timeline != upstream.timeline()) {
            throw new IOException(
                    "the server on " + upstream.address().node() + " is not the primary of timeline " + upstream.timeline());
        }
    }

    WalRelation walRelation(long systemId, History history, long endLsn) throws IOException, InterruptedException {
        if (!session.exists("select from pg_control_system() where system_identifier = ?", systemId)) {
            return WalRelation.STRANGE;
        }
        if (history.timeline() > upstream.timeline()) {
            throw new IOException("the primary " + upstream + " is older than this copy, which is on " + history.timeline());
        }
        long flushedLsn = session.one("select pg_current_wal_flush_lsn() - '0/0'", row -> row.getLong(1));
        History primary = session.one("select pg_read_file(?)", row -> History.parse(upstream.timeline(), row.getString(1)),
                "pg_wal/" + History.fileName(upstream.timeline()));
        long commonLsn = history.commonLsn(endLsn, primary, flushedLsn);
        if (commonLsn != flushedLsn
                && !session.exists("select from pg_ls_waldir() where substr(name, 9) = ?", WalReader.segmentName(commonLsn))) {
            // A primary that could not survive a crash must not make all its standbys erase their data.
            Optional<String> missing = DataCheck.missingSegment(session);
            if (missing.isPresent()) {
                throw new IOException("the primary " + upstream + " lacks its own WAL " + missing.get());
            }
            return WalRelation.STRANGE;
        }
        if (hasBlankSegment(commonLsn, flushedLsn)) {
            // The primary must be able to survive a crash before the copy is erased.
            session.checkpointInNewSegment();
            return WalRelation.STRANGE;
        }
        return commonLsn == endLsn ? WalRelation.BEHIND : WalRelation.DIVERGED;
    }

    /**
     * If the open segment is deleted, PostgreSQL makes it anew with zeros up to its present position, also in place of the magic
     * number. A standby streams each segment from its beginning, so it would overwrite its own WAL with those zeros.
     */
    private boolean hasBlankSegment(long fromLsn, long flushedLsn) throws IOException, InterruptedException {
        return session.exists("""
                select from pg_ls_waldir() where case when length(name) = 24 and name collate "C" between ? and ?
                    then pg_read_binary_file('pg_wal/' || name, 0, 2, true) = decode('0000', 'hex') end""",
                WalReader.fileName(upstream.timeline(), fromLsn), WalReader.fileName(upstream.timeline(), flushedLsn - 1));
    }

    @Override
    public void close() {
        session.close();
    }
}
