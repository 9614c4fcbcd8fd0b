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
    enum Fact { ADDRESS, CURSOR, OTHER_HISTORY, QUESTION, QUESTION_TEXT, LAST_IN_SYNC, UNREACHABLE }

    private static final int PAGE = 1000;
    private static final int MAX_CANDIDATES = 16;
    private static final String SELECT = """
            select name, kind, etag, remote_length, base_etag, sha256, length, modified, changed, inode, executable,
                agreed_modified, agreed_executable, md5 from entries\s""";
    private static final String NO_BASE = "update entries set base_etag = null, sha256 = null, length = null where ";
    private static final String EMPTY = "delete from entries where base_etag is null and etag is null";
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
        Stamp stamp = base.stamp();
        database.run("""
                insert into entries (name, fold, base_etag, sha256, length, modified, changed, inode, executable, agreed_modified,
                    agreed_executable, md5) values (?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8, ?9, ?10, ?11, ?12)
                on conflict do update set base_etag = ?3, sha256 = ?4, length = ?5, modified = ?6, changed = ?7, inode = ?8,
                    executable = ?9, agreed_modified = ?10, agreed_executable = ?11, md5 = ?12""",
                name, Names.fold(name), base.etag(), base.sha256(), stamp.length(), nanos(stamp.modified()),
                nanos(stamp.changed()), stamp.inode(), stamp.executable(), nanos(base.attributes().modified()),
                base.attributes().executable(), base.md5());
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
            database.run("update entries set kind = null, etag = null where name = ?", item.name());
            database.run(EMPTY + " and name = ?", item.name());
            return;
        }
        if (item.name().isEmpty()) {
            // The marker of the prefix itself.
            return;
        }
        boolean marker = item.kind() == Remote.Kind.FILE && item.length() == 0 && item.name().endsWith("/");
        database.run("""
                insert into entries (name, fold, kind, etag, remote_length) values (?1, ?2, ?3, ?4, ?5)
                on conflict do update set kind = ?3, etag = ?4, remote_length = ?5""",
                item.name(), Names.fold(item.name()), marker ? Remote.Kind.FOLDER : item.kind(), item.etag(), item.length());
    }

    void forgetRemote() {
        database.run("update entries set kind = null, etag = null");
        database.run(EMPTY);
    }

    /** The next run is a first run. */
    void clear() {
        List.of("facts", "entries", "unconfirmed", "agenda").forEach(table -> database.run("delete from " + table));
    }

    boolean hasMarker(String folder) {
        return database.has("select 1 from entries where name in (?1, ?1 || '/') and kind = 'FOLDER'", Names.bare(folder));
    }

    boolean hasRemoteBelow(String name) {
        return database.has("select 1 from entries where name" + BEGINS + " and etag is not null", name + "/");
    }

    /** A synced name that stays, and is this file or folder, or lies in it, whatever the spelling. */
    Optional<String> spelling(String bare) {
        return spelling(bare, "base_etag is not null and" + STAYS);
    }

    /** As {@link #spelling(String)}, among the names that are about to be fetched. */
    Optional<String> comingSpelling(String bare) {
        return spelling(bare, "exists (select 1 from agenda a where a.name = entries.name and a.action = 'FETCH')");
    }

    private Optional<String> spelling(String bare, String condition) {
        String query = "select name from entries where " + condition + " and fold";
        String fold = Names.fold(bare);
        return database.text(query + " = ?", fold).or(() -> database.text(query + BEGINS, fold + "/"));
    }

    /** Blobs that have these bytes. Those with this time come first, since a rename keeps it. */
    List<Entry> withContent(String sha256, Instant modified) {
        String query = SELECT + "where sha256 = ? and base_etag = etag and kind = 'FILE' ";
        String limit = " limit " + MAX_CANDIDATES;
        List<Entry> renamed = database.all(query + "and agreed_modified = ?" + limit, Records::entry, sha256, nanos(modified));
        return renamed.isEmpty() ? database.all(query + limit, Records::entry, sha256) : renamed;
    }

    /** A large synced file of this length, with this MD5 if one is given. */
    Optional<String> withLength(long length, Optional<String> md5) {
        return database.text("select name from entries where length = ?1 and length >= " + Stamp.LARGE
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
                : new Remote.Item(name, Remote.Kind.valueOf(row.getString(2)), etag, row.getLong(4));
        Base base = baseEtag == null ? null : new Base(baseEtag, row.getString(6),
                new Stamp(row.getLong(7), instant(row.getLong(8)), instant(row.getLong(9)), row.getLong(10), row.getBoolean(11)),
                new Remote.Attributes(instant(row.getLong(12)), row.getBoolean(13)), row.getString(14));
        return new Entry(name, Optional.ofNullable(base), Optional.ofNullable(remote));
    }
}
