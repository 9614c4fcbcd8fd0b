package io.lazuli.api.database;

import io.lazuli.api.Download;
import io.lazuli.api.Endpoint;
import io.lazuli.api.InBody;
import io.lazuli.api.InPath;
import io.lazuli.api.InQuery;
import io.lazuli.api.Name;
import io.lazuli.api.Named;
import io.lazuli.api.NullItems;
import io.lazuli.api.Nullable;
import io.lazuli.api.Permission;
import io.lazuli.api.Range;
import io.lazuli.api.Reveals;
import io.lazuli.api.Target;
import io.lazuli.api.database.DatabaseApi.OfDatabase;
import java.util.List;

/** Reads the data of SQL databases, as a login that can only read. */
public final class QueryApi {

    /** What a caller needs on a database to read its data. */
    public static final Permission DATA = Permission.OPERATE;

    public static final Endpoint<OfDatabase, Tables> TABLES = Endpoint.get(
            "/databases/{database}/tables", DATA, OfDatabase.class, Tables.class, "Lists the tables and views of a database")
            .revealing(Reveals.DATA).on(Target.DATABASE);
    public static final Endpoint<OfTable, TableColumns> COLUMNS = Endpoint.get(
            "/databases/{database}/columns", DATA, OfTable.class, TableColumns.class, "Lists the columns of a table or view")
            .revealing(Reveals.DATA).on(Target.DATABASE);
    public static final Endpoint<Browse, RowPage> ROWS = Endpoint.get(
            "/databases/{database}/rows", DATA, Browse.class, RowPage.class, "Shows a page of the rows of a table or view")
            .revealing(Reveals.DATA).on(Target.DATABASE);
    public static final Endpoint<Slowest, Statements> STATEMENTS = Endpoint.get(
            "/databases/{database}/statements", DATA, Slowest.class, Statements.class,
            "Lists the statements that have taken the most time on the primary").revealing(Reveals.DATA).on(Target.DATABASE);
    public static final Endpoint<Run, Result> RUN = Endpoint.post(
            "/databases/{database}/query", DATA, Run.class, Result.class, "Runs one statement that only reads")
            .changingNothing().revealing(Reveals.DATA).on(Target.DATABASE);
    public static final Endpoint<RunToFile, Download> DOWNLOAD = Endpoint.post(
            "/databases/{database}/query/download", DATA, RunToFile.class, Download.class,
            "Runs one statement that only reads, and answers with a CSV or xlsx file")
            .changingNothing().revealing(Reveals.DATA).by(Endpoint.Transport.DOWNLOAD).on(Target.DATABASE);

    private QueryApi() {}

    public enum Format { CSV, XLSX }

    public enum Ranking { TOTAL, MEAN, MAX }

    public record OfTable(
            @InPath @Named(Name.DATABASE) String database,
            @InQuery(value = "The table's schema", fallback = "public") String schema,
            @InQuery(value = "The table's name, without quotes", fallback = "") String table) {}

    public record Browse(
            @InPath @Named(Name.DATABASE) String database,
            @InQuery(value = "The table's schema", fallback = "public") String schema,
            @InQuery(value = "The table's name, without quotes", fallback = "") String table,
            @InQuery(value = "A column to sort by; the primary key decides after it", fallback = "") String orderBy,
            @InQuery(fallback = "false") Boolean descending,
            @InQuery(value = "How many rows to skip", fallback = "0") @Range(max = 1_000_000_000) Long offset,
            @InQuery(fallback = "100") @Range(min = 1, max = 1000) Integer limit) {}

    public record Slowest(
            @InPath @Named(Name.DATABASE) String database,
            @InQuery(value = "Which time ranks them", fallback = "total") Ranking by,
            @InQuery(fallback = "20") @Range(min = 1, max = 100) Integer limit) {}

    public record Run(
            @InPath @Named(Name.DATABASE) String database,
            @InQuery(value = "A longer result is cut off; the node has a limit too", fallback = "1000") @Range(min = 1)
            Integer maxRows,
            @InBody Query query) {}

    public record RunToFile(
            @InPath @Named(Name.DATABASE) String database, @InQuery(fallback = "csv") Format format, @InBody Query query) {}

    /** @param sql one statement, in which {@code :name} stands for a parameter */
    public record Query(String sql, List<Parameter> parameters) {}

    /**
     * @param name up to 63 of {@code a-z}, {@code A-Z}, {@code 0-9} and {@code _}, with no digit first
     * @param type {@code text, integer, bigint, numeric, boolean, date, timestamp, timestamptz, interval} or {@code uuid}
     * @param value as PostgreSQL reads that type; null is NULL
     */
    public record Parameter(String name, String type, @Nullable String value) {}

    /**
     * @param rows each cell is PostgreSQL's own text, or null for NULL. Times are in UTC; booleans are {@code t} and {@code f}
     * @param cutOff null if the result is complete
     * @param node whose copy has answered
     * @param standby whether that copy is a standby, which may lag
     */
    public record Result(List<Column> columns, @NullItems List<List<String>> rows, @Nullable CutOff cutOff, String node,
                         boolean standby, long tookMillis) {}

    /**
     * @param type as PostgreSQL names it, such as {@code numeric(10,2)}
     * @param kind {@code number}, {@code time} for dates and timestamps, {@code boolean}, and {@code text} for all others
     */
    public record Column(String name, String type, String kind) {

        public static final String NUMBER = "number";
        public static final String TIME = "time";
        public static final String BOOLEAN = "boolean";
        public static final String TEXT = "text";
    }

    /**
     * @param reason the limit: {@code rows}, {@code bytes} or {@code time}
     * @param message a sentence for people
     */
    public record CutOff(String reason, String message) {}

    /** @param nextOffset of the next page; null on the last one */
    public record RowPage(Result result, @Nullable Long nextOffset) {}

    /** @param cutOff null if the list is complete */
    public record Tables(List<Table> tables, @Nullable CutOff cutOff) {}

    /**
     * @param kind {@code table}, {@code partitioned table}, {@code view}, {@code materialized view} or {@code foreign table}
     * @param estimatedRows -1 if PostgreSQL has no estimate
     * @param sizeBytes with its indexes and partitions
     */
    public record Table(String schema, String name, String kind, long estimatedRows, long sizeBytes, String comment) {}

    public record TableColumns(List<TableColumn> columns) {}

    /** @param defaultValue an expression; empty if it has none */
    public record TableColumn(
            String name, String type, boolean nullable, boolean primaryKey, String defaultValue, String comment) {}

    /**
     * @param node of the primary
     * @param problem why there are no figures, as a sentence; empty if there are
     */
    public record Statements(List<Statement> statements, String node, String problem) {}

    /** @param sql with {@code $1} and so on in place of its constants */
    public record Statement(String sql, long calls, double totalMillis, double meanMillis, double maxMillis, long rows) {}
}
