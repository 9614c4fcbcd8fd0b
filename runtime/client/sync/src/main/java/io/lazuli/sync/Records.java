package io.lazuli.sync;

import static io.lazuli.sync.Database.BEGINS;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** The entries of a folder, and the facts about it as a whole. */
final class Records {

    /** Stored by name. */
    enum Fact {
        ADDRESS, CURSOR, OTHER_HISTORY, QUESTION, QUESTION_TEXT, LAST_IN_SYNC, UNREACHABLE, HAS_CHANGE_TIME, HAS_BIRTH_TIME,
        /** The answer to another history, until both sides are merged. */
        HISTORY_ANSWER
    }

    /**
     * A synced name, and a new blob that may be its new name.
     *
     * @param moved whether the cloud has told so; else they are two spellings of one name
     */
    record Rename(String from, String to, boolean moved) {}

    /** The entries {@code e} and {@code o} are synced with the same bytes, so a rename by case or Unicode form is half done. */
    static final String SAME_FILE_OTHER_SPELLING =
            "o.fold = e.fold and o.base_etag is not null and o.name <> e.name and +o.sha256 = e.sha256 and e.sha256 > ''";

    private static final int PAGE = 1000;
    private static final int MAX_CANDIDATES = 16;
    private static final String SELECT = """
            select name, kind, etag, remote_length, base_etag, sha256, length, modified, changed, inode, executable,
                agreed_modified, agreed_executable, md5, born, created from entries\s""";
    private static final String NO_BASE =
            "update entries set base_etag = null, sha256 = null, length = null, born = null where ";
    private static final String EMPTY = "delete from entries where base_etag is null and etag is null";
    private static final String NO_REMOTE = "update entries set kind = null, etag = null, source = null, remote_sha256 = null";
    private static final String STAYS =
            " not exists (select 1 from agenda a where a.name = entries.name and a.action in ('DELETE_LOCAL', 'DELETE_REMOTE'))";

    private final Database database;

    Records(Database database) {
        this.database = database;
    }

    Optional<String> fact(Fact fact) {
        return database.text("select value from facts where key = ?", fact);
    }

    void set(Fact fact, String value) {
        database.run("insert into facts values (?1, ?2) on conflict do update set value = ?2 where value <> ?2", fact, value);
    }

    void unset(Fact fact) {
        database.run("delete from facts where key = ?", fact);
    }

    Entry get(String name) {
        return database.first(SELECT + "where name = ?", Records::entry, name)
                .orElseGet(() -> new Entry(name, Optional.empty(), Optional.empty()));
    }

    /** The next names that begin with the prefix, behind {@code after} if that is given. */
    List<String> page(String prefix, Optional<String> after) {
        return database.all("select name from entries where name between ?2 and ?1 || x'ff' and name is not ?3"
                + " order by name limit " + PAGE, row -> row.getString(1), prefix, after.orElse(prefix), after.orElse(null));
    }

    long count(String prefix) {
        return database.number("select count(*) from entries where name" + BEGINS, prefix);
    }

    long files() {
        return database.number("select count(*) from entries where sha256 > ''");
    }

    long bytes() {
        return database.number("select sum(length) from entries");
    }

    void setBase(String name, Base base) {
        FileFingerprint fingerprint = base.fingerprint();
        database.run("""
                insert into entries (name, fold, base_etag, sha256, length, modified, changed, inode, executable, agreed_modified,
                    agreed_executable, md5, born) values (?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8, ?9, ?10, ?11, ?12, ?13)
                on conflict do update set base_etag = ?3, sha256 = ?4, length = ?5, modified = ?6, changed = ?7, inode = ?8,
                    executable = ?9, agreed_modified = ?10, agreed_executable = ?11, md5 = ?12, born = ?13""",
                name, SyncPaths.fold(name), base.etag(), base.sha256(), fingerprint.length(), nanos(fingerprint.modified()),
                nanos(fingerprint.changed()), fingerprint.inode(), fingerprint.executable(), nanos(base.attributes().modified()),
                base.attributes().executable(), base.md5(), nanos(fingerprint.born()));
    }

    /** Without its base a name is merged as in a first run. */
    void forgetBase(String name) {
        database.run(NO_BASE + "name = ?", name);
        database.run(EMPTY + " and name = ?", name);
    }

    /** @param names a query */
    void forgetBases(String names) {
        database.run(NO_BASE + "name in (" + names + ")");
        database.run(EMPTY);
    }

    void setRemote(Remote.Item item) {
        if (item.kind() == Remote.Kind.DELETED) {
            database.run(NO_REMOTE + " where name = ?", item.name());
            database.run(EMPTY + " and name = ?", item.name());
            return;
        }
        if (item.name().isEmpty()) {
            // The marker of the prefix itself.
            return;
        }
        boolean marker = item.kind() == Remote.Kind.FILE && item.length() == 0 && item.name().endsWith("/");
        Optional<String> sha256 = item.source().flatMap(source -> source.etag().or(() -> get(source.name()).etag())
                .flatMap(etag -> remoteSha256(source.name(), etag)));
        // After several moves the source is the name that is synced.
        Optional<String> movedFrom = item.source().filter(source -> sha256.isPresent() && !source.name().equals(item.name()))
                .flatMap(source -> database.text("select iif(base_etag is null, source, name) from entries where name = ?",
                        source.name()));
        database.run("""
                insert into entries (name, fold, kind, etag, remote_length, created, remote_sha256, source)
                    values (?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8)
                on conflict do update set kind = ?3, etag = ?4, remote_length = ?5, created = iif(etag is null, ?6, created),
                    remote_sha256 = ?7, source = coalesce(?8, source)""",
                item.name(), SyncPaths.fold(item.name()), marker ? Remote.Kind.FOLDER : item.kind(), item.etag(), item.length(),
                nanos(item.created()), sha256.orElse(null), movedFrom.orElse(null));
    }

    /** Of the blob with this ETag, if it is synced, or the changes have told that it has the bytes of one that was. */
    Optional<String> remoteSha256(String name, String etag) {
        return database.text("select iif(base_etag = ?2, sha256, iif(etag = ?2, remote_sha256, null)) from entries"
                + " where name = ?1", name, etag).filter(sha256 -> !sha256.isEmpty());
    }

    /** Those of which this name is the old or the new one. Only the source of a move may still be in the container. */
    List<Rename> renames(String name) {
        String moves = "select o.name, n.name, 1 from entries n cross join entries o on o.name = n.source"
                + " where o.base_etag is not null and n.base_etag is null and n.etag is not null and ";
        return database.all(moves + "n.name = ?1 union all " + moves + "n.source = ?1 union all " + """
                select o.name, n.name, 0 from entries o cross join agenda a cross join entries n
                where o.fold = ?2 and o.base_etag is not null and o.etag is null and a.action in ('FETCH', 'FETCH_FOLDER')
                    and a.fold = ?2 and n.name = a.name and n.base_etag is null and ?1 in (o.name, n.name) limit\s"""
                + MAX_CANDIDATES,
                row -> new Rename(row.getString(1), row.getString(2), row.getBoolean(3)), name, SyncPaths.fold(name));
    }

    /** A file or folder was renamed here as in the cloud. The bases go along whose blobs have left the old name. */
    void moveBases(String from, String to) {
        moveBase(from, to);
        for (List<String> page = page(from + "/", Optional.empty()); !page.isEmpty();
                page = page(from + "/", Optional.of(page.getLast()))) {
            page.forEach(name -> moveBase(name, to + name.substring(from.length())));
        }
    }

    private void moveBase(String from, String to) {
        Entry old = get(from);
        if (old.base().isPresent() && old.remote().isEmpty()) {
            if (get(to).base().isEmpty()) {
                setBase(to, old.base().get());
                database.run("update entries set source = nullif(?2, name) where source = ?1", from, to);
            }
            forgetBase(from);
        }
    }

    void forgetRemote() {
        database.run(NO_REMOTE);
        database.run(EMPTY);
    }

    /** The next run is a first run. */
    void clear() {
        List.of("facts", "entries", "unconfirmed", "agenda", "mounts")
                .forEach(table -> database.run("delete from " + table));
    }

    boolean hasMarker(String folder) {
        return database.has("select 1 from entries where name in (?1, ?1 || '/') and kind = 'FOLDER'", SyncPaths.bare(folder));
    }

    boolean hasRemoteFile(String name) {
        return database.has("select 1 from entries where name = ? and kind = 'FILE' and etag is not null", name);
    }

    boolean hasRemoteBelow(String name) {
        return database.has("select 1 from entries where name" + BEGINS + " and etag is not null", name + "/");
    }

    /** Whether this file, or something in this folder, has a base. */
    boolean isSynced(String bare) {
        String query = "select 1 from entries where base_etag is not null and name";
        return database.has(query + " = ?2 union all " + query + BEGINS, bare + "/", bare);
    }

    /** Whether a synced file below this folder is not about to be deleted. */
    boolean keepsFileBelow(String prefix) {
        return database.has("select 1 from entries where name" + BEGINS + " and +sha256 > '' and" + STAYS, prefix);
    }

    /** A synced name that stays, and is this file or folder, or lies in it, whatever the spelling. */
    Optional<String> spelling(String bare) {
        String query = "select name from entries where base_etag is not null and" + STAYS + " and fold";
        String fold = SyncPaths.fold(bare);
        return database.text(query + " = ?2 union all " + query + BEGINS, fold + "/", fold);
    }

    /** False if no other name that is synced or about to travel is this one or lies in it, whatever the spelling. */
    boolean mayHaveTwin(String name) {
        String others = " and name <> ?2 and fold between ?1 and ?1 || '/' || x'ff'";
        return database.has("select 1 from entries where base_etag is not null" + others
                + " union all select 1 from agenda where action = 'FETCH'" + others
                + " union all select 1 from agenda where action = 'SEND'" + others, SyncPaths.fold(SyncPaths.bare(name)), name);
    }

    /** The names under which this very file is synced, with this length. */
    List<String> withIdentity(FileFingerprint fingerprint) {
        return !fingerprint.hasIdentity() ? List.of() : database.all(
                "select name from entries where born = ? and born > 0 and inode = ? and +length = ? limit " + MAX_CANDIDATES,
                row -> row.getString(1), nanos(fingerprint.born()), fingerprint.inode(), fingerprint.length());
    }

    /** Blobs that have these bytes. Those with this time come first, since a rename keeps it. */
    List<Entry> withContent(String sha256, Instant modified) {
        if (!database.has("select 1 from entries where sha256 = ?", sha256)) {
            return List.of();
        }
        String query = SELECT + "where sha256 = ? and base_etag = etag and kind = 'FILE' ";
        String limit = " limit " + MAX_CANDIDATES;
        List<Entry> renamed = database.all(query + "and agreed_modified = ?" + limit, Records::entry, sha256, nanos(modified));
        return renamed.isEmpty() ? database.all(query + limit, Records::entry, sha256) : renamed;
    }

    /** A large synced file of this length, with this MD5 if one is given. */
    Optional<String> withLength(long length, Optional<String> md5) {
        return database.text("select name from entries where length = ?1 and length >= " + FileFingerprint.LARGE
                + " and (?2 is null or md5 = ?2)", length, md5.orElse(null));
    }

    /** Times beyond the range of this number, which is 292 years from 1970, become its ends. */
    static long nanos(Instant time) {
        long seconds = TimeUnit.SECONDS.toNanos(time.getEpochSecond());
        return seconds == Long.MIN_VALUE || seconds > Long.MAX_VALUE - time.getNano() ? seconds : seconds + time.getNano();
    }

    static Instant instant(long nanos) {
        return Instant.ofEpochSecond(0, nanos);
    }

    private static Entry entry(ResultSet row) throws SQLException {
        String name = row.getString(1);
        String etag = row.getString(3);
        String baseEtag = row.getString(5);
        Remote.Item remote = etag == null ? null
                : new Remote.Item(name, Remote.Kind.valueOf(row.getString(2)), etag, row.getLong(4), instant(row.getLong(16)),
                        Optional.empty());
        Base base = baseEtag == null ? null : new Base(baseEtag, row.getString(6),
                new FileFingerprint(
                        row.getLong(7), instant(row.getLong(8)), instant(row.getLong(9)), row.getLong(10), row.getBoolean(11),
                        instant(row.getLong(15))),
                new Remote.Attributes(instant(row.getLong(12)), row.getBoolean(13)), row.getString(14));
        return new Entry(name, Optional.ofNullable(base), Optional.ofNullable(remote));
    }
}
