package io.lazuli.samples.teamsite.base;

import com.zaxxer.hikari.HikariDataSource;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.stereotype.Service;
import org.springframework.transaction.support.TransactionTemplate;

/** The deployment's database. A transaction belongs to its thread, and an inner one joins the outer. */
@Service
public final class Db implements AutoCloseable {

    private static final int MAX_CONNECTIONS = 10;
    /** A failover holds new connections for some seconds. */
    private static final Duration CONNECTION_TIMEOUT = Duration.ofSeconds(20);
    /** Requests that wait behind a long import must not take all connections for long. */
    private static final Duration LOCK_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration ANSWER_TIMEOUT = Duration.ofMinutes(2);

    private final HikariDataSource pool = new HikariDataSource();
    private final JdbcClient client;
    private final TransactionTemplate transactions;

    public Db(Settings settings) {
        pool.setDriverClassName("org.postgresql.Driver");
        pool.setJdbcUrl(settings.require("SPRING_DATASOURCE_URL"));
        pool.setUsername(settings.require("SPRING_DATASOURCE_USERNAME"));
        pool.setPassword(settings.require("SPRING_DATASOURCE_PASSWORD"));
        pool.setMinimumIdle(1);
        pool.setMaximumPoolSize(MAX_CONNECTIONS);
        pool.setConnectionTimeout(CONNECTION_TIMEOUT.toMillis());
        pool.setInitializationFailTimeout(-1);
        pool.addDataSourceProperty("socketTimeout", Long.toString(ANSWER_TIMEOUT.toSeconds()));
        // Lists differ in size by a factor of 100,000, so no plan fits all. Compiling a query takes longer than running it.
        pool.setConnectionInitSql("set plan_cache_mode = force_custom_plan; set jit = off; set work_mem = '16MB'; "
                + "set lock_timeout = " + LOCK_TIMEOUT.toMillis() + "; set idle_in_transaction_session_timeout = "
                + ANSWER_TIMEOUT.toMillis());
        client = JdbcClient.create(pool);
        transactions = new TransactionTemplate(new JdbcTransactionManager(pool));
    }

    public DataSource dataSource() {
        return pool;
    }

    /** A statement with a value for each {@code ?}. An enum is stored by its name. */
    public JdbcClient.StatementSpec sql(String sql, Object... values) {
        return client.sql(sql).params(Stream.of(values).map(Db::stored).toList());
    }

    private static Object stored(Object value) {
        return switch (value) {
            case Enum<?> constant -> constant.name();
            case Instant instant -> instant.atOffset(ZoneOffset.UTC);
            case null, default -> value;
        };
    }

    public <T> T inTransaction(Supplier<T> work) {
        return transactions.execute(status -> work.get());
    }

    public void transaction(Runnable work) {
        transactions.executeWithoutResult(status -> work.run());
    }

    /** Lets the transactions that name the same work and site take turns. The lock ends with the transaction. */
    public void takeTurn(String work, long siteId) {
        sql("select pg_advisory_xact_lock(hashtextextended(?, ?))", work, siteId).query().listOfRows();
    }

    /** Takes that lock together with others who share it. Gives false at once if somebody has or awaits it alone. */
    public boolean tryShareTurn(String work, long id) {
        return sql("select pg_try_advisory_xact_lock_shared(hashtextextended(?, ?))", work, id).query(Boolean.class).single();
    }

    /** One column of many rows, as texts. A statement casts it to its type, as in {@code unnest(?::uuid[])}. */
    public static <T> String[] array(List<T> rows, Function<T, ?> column) {
        return rows.stream().map(row -> column.apply(row).toString()).toArray(String[]::new);
    }

    /** Reads a column of the type {@code text[]}. */
    public static List<String> texts(ResultSet row, String column) throws SQLException {
        return List.of((String[]) row.getArray(column).getArray());
    }

    @Override
    public void close() {
        pool.close();
    }
}
