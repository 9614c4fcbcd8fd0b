package io.lazuli.database.engine;

import io.lazuli.kernel.files.DurableFiles;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Looks for the files that a running server needs. It believes no error of SQL, because any user can raise one that names a
 * file. Each method tells what is wrong, in words that follow "the copy".
 *
 * @param waitsForDisk is told when a look at the disk begins and ends
 */
record DataCheck(CopyFiles files, LostFiles lost, Consumer<Boolean> waitsForDisk) {

    private static final Logger LOG = LoggerFactory.getLogger(DataCheck.class);
    private static final List<String> NEEDED = List.of("global", "global/pg_control", "global/pg_filenode.map", "base",
            "pg_wal", "pg_xact", "pg_multixact/offsets", "pg_multixact/members");
    private static final int OWNER_OF_FILE = 0b110_000_000;
    private static final int OWNER_OF_DIRECTORY = 0b111_000_000;
    /** Unlogged tables have no files on a standby. */
    private static final String RELATIONS =
            "select path from pg_class, pg_relation_filepath(oid) path where relpersistence = 'p' and path is not null";
    /** Of a login or a query of the cloud, in which no code of users runs. */
    private static final Pattern NAMES_FILE =
            Pattern.compile("^(?:FATAL|ERROR): could not (?:open|read|stat|access) [^\"]*\"((?:base|global)/[\\w/.]+)\"");

    /** It needs no connection. */
    Optional<String> ofServer() throws IOException {
        Optional<String> found = firstDefect(NEEDED);
        return found.isEmpty() && DurableFiles.list(files.data.resolve("pg_xact")).isEmpty()
                ? Optional.of("lacks the files of pg_xact") : found;
    }

    Optional<String> ofDatabase(long oid) throws IOException {
        return firstDefect(List.of("base/" + oid, "base/" + oid + "/PG_VERSION", "base/" + oid + "/pg_filenode.map"));
    }

    /** A table that was dropped or rewritten meanwhile has left the catalog before its file has gone. */
    Optional<String> ofRelations(AdminSession session) throws IOException, InterruptedException {
        List<String> relations = session.texts(RELATIONS);
        Map<String, String> defects = new TreeMap<>();
        for (String path : relations) {
            defect(path).ifPresent(text -> defects.put(path, text));
        }
        if (!defects.isEmpty()) {
            List<String> missing = defects.keySet().stream().filter(lost::isMissing).toList();
            defects.keySet().retainAll(Set.copyOf(session.texts(RELATIONS)));
            lost.note(missing.stream().filter(defects::containsKey).toList());
        }
        lost.update(relations);
        Optional<String> found = lost.fault().or(() -> defects.values().stream().findFirst());
        return found.isPresent() ? found : ofWal(session);
    }

    /**
     * A primary whose open segment is deleted can send WAL with a gap, which its standbys acknowledge but cannot replay. So it
     * must not yield to them. It still has each commit in memory, and needs the deleted WAL no more after a checkpoint.
     */
    private Optional<String> ofWal(AdminSession session) throws IOException, InterruptedException {
        Optional<String> missing = missingSegment(session);
        if (missing.isPresent() && session.exists("select where not pg_is_in_recovery()")) {
            LOG.warn("the primary in {} lacks the WAL segment {}, so it writes a checkpoint", files.directory, missing.get());
            session.checkpointInNewSegment();
            missing = missingSegment(session);
        }
        return missing.map(name -> "lacks the WAL segment " + name + ", which a restart would need");
    }

    /** A catalog without its file fails the query that would list it. Only one that fails twice has not just been rewritten. */
    Optional<String> ofFailure(IOException failure) throws IOException {
        Matcher named = NAMES_FILE.matcher(failure.getCause() == null ? "" : String.valueOf(failure.getCause().getMessage()));
        return named.find() ? defect(named.group(1)) : Optional.empty();
    }

    /** Of those from the last checkpoint on. In this order of its queries, no checkpoint can remove one in between. */
    static Optional<String> missingSegment(AdminSession session) throws IOException, InterruptedException {
        long endLsn = session.one("select case when pg_is_in_recovery() then pg_last_wal_replay_lsn()"
                + " else pg_current_wal_flush_lsn() end - '0/0'", row -> row.getLong(1));
        Set<String> present = Set.copyOf(session.texts("select substr(name, 9) from pg_ls_waldir()"));
        long redoLsn = session.one("select redo_lsn - '0/0' from pg_control_checkpoint()", row -> row.getLong(1));
        for (long lsn = redoLsn - redoLsn % WalReader.SEGMENT_BYTES; lsn < endLsn; lsn += WalReader.SEGMENT_BYTES) {
            if (!present.contains(WalReader.segmentName(lsn))) {
                return Optional.of(WalReader.segmentName(lsn));
            }
        }
        return Optional.empty();
    }

    private Optional<String> firstDefect(List<String> paths) throws IOException {
        for (String path : paths) {
            Optional<String> found = defect(path);
            if (found.isPresent()) {
                return found;
            }
        }
        return Optional.empty();
    }

    /** A node that is root could open any file, so it goes by the owner and the mode. */
    private Optional<String> defect(String path) throws IOException {
        boolean usable;
        waitsForDisk.accept(true);
        try {
            Map<String, Object> file = Files.readAttributes(files.data.resolve(path), "unix:uid,mode,isDirectory");
            int needed = (boolean) file.get("isDirectory") ? OWNER_OF_DIRECTORY : OWNER_OF_FILE;
            usable = ((int) file.get("mode") & needed) == needed
                    && file.get("uid").equals(Files.getAttribute(files.data, "unix:uid"));
        } catch (NoSuchFileException e) {
            return Optional.of("lacks the file " + path);
        } catch (AccessDeniedException e) {
            usable = false;
        } finally {
            waitsForDisk.accept(false);
        }
        return usable ? Optional.empty() : Optional.of("cannot read and write the file " + path);
    }
}
