package io.lazuli.bench;

import io.lazuli.security.AccountSas;
import io.lazuli.security.ConfiguredAccounts;
import io.lazuli.security.SigningKey;
import java.io.IOException;
import java.net.URI;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;

/** The requests that {@link CloudBenchmark} measures, to the development account. Each carries a shared access signature. */
enum Workload implements ClosedLoop.Requests {

    QUEUE_PUT("Put Message, 1 KiB", Service.QUEUE),
    TABLE_WRITE("Insert Entity, 1 KiB", Service.TABLE),
    TABLE_READ("Get Entity, 1 KiB", Service.TABLE),
    BLOB_WRITE("Put Blob, 100 KiB", Service.BLOB),
    BLOB_READ("Get Blob, 100 KiB", Service.BLOB),
    LARGE_BLOB_WRITE("Put Blob, 1 MiB", Service.BLOB),
    LARGE_BLOB_READ("Get Blob, 1 MiB", Service.BLOB);

    static final List<Workload> STANDARD = List.of(QUEUE_PUT, TABLE_WRITE, TABLE_READ, BLOB_WRITE, BLOB_READ);
    static final List<Workload> LARGE_BLOBS = List.of(LARGE_BLOB_WRITE, LARGE_BLOB_READ);

    /** In the order of their ports. */
    enum Service { BLOB, QUEUE, TABLE }

    /** Of entities and of blobs: so many are there to be read. */
    private static final int STORED = 500;
    private static final int PARTITION_KEYS = 16;
    static final String SAS = sasQuery(ConfiguredAccounts.DEVELOPMENT_ACCOUNT, ConfiguredAccounts.DEVELOPMENT_KEY);
    static final String JSON = "Content-Type: application/json\r\nPrefer: return-no-content\r\n";
    static final String MESSAGE = "<QueueMessage><MessageText>" + "m".repeat(1 << 10) + "</MessageText></QueueMessage>";
    private static final String BLOB = "b".repeat(100 << 10);
    private static final String LARGE_BLOB = "b".repeat(1 << 20);

    final String title;
    final Service service;

    Workload(String title, Service service) {
        this.title = title;
        this.service = service;
    }

    static String sasQuery(String account, String base64Key) {
        String expiry = Instant.now().plus(1, ChronoUnit.DAYS).truncatedTo(ChronoUnit.SECONDS).toString();
        return "?" + AccountSas.until(expiry, "bqt", "sco", "rwdlacp").token(account, SigningKey.ofBase64(base64Key));
    }

    /** Makes what this workload needs in a new cloud. Those before it in its list are prepared already. */
    void prepare(URI endpoint) throws IOException {
        String path = endpoint.getPath();
        try (HttpConnection connection = new HttpConnection(endpoint)) {
            boolean reads = this == TABLE_READ || this == BLOB_READ || this == LARGE_BLOB_READ;
            for (int number = 0; number < (reads ? STORED : 1); number++) {
                int status = connection.exchange(switch (this) {
                    case QUEUE_PUT -> connection.request("PUT", path + "/bench" + SAS, "", "");
                    case TABLE_WRITE -> connection.request("POST", path + "/Tables" + SAS, JSON, "{\"TableName\":\"bench\"}");
                    case TABLE_READ -> insert(connection, path, "stored", Integer.toString(number));
                    case BLOB_WRITE, LARGE_BLOB_WRITE ->
                            connection.request("PUT", path + "/bench" + SAS + "&restype=container", "", "");
                    case BLOB_READ, LARGE_BLOB_READ -> putBlob(connection, path, "stored-" + number);
                });
                if (status / 100 != 2) {
                    throw new IOException("preparing '" + title + "' at " + endpoint + " was answered " + status);
                }
            }
        }
    }

    @Override
    public byte[] next(HttpConnection connection, String path) {
        ThreadLocalRandom random = ThreadLocalRandom.current();
        String fresh = new UUID(random.nextLong(), random.nextLong()).toString();
        return switch (this) {
            case QUEUE_PUT -> connection.request("POST", path + "/bench/messages" + SAS, "", MESSAGE);
            case TABLE_WRITE -> insert(connection, path, "p" + random.nextInt(PARTITION_KEYS), fresh);
            case TABLE_READ -> connection.request(
                    "GET", path + "/bench(PartitionKey='stored',RowKey='" + random.nextInt(STORED) + "')" + SAS, "", "");
            case BLOB_WRITE, LARGE_BLOB_WRITE -> putBlob(connection, path, fresh);
            case BLOB_READ, LARGE_BLOB_READ ->
                    connection.request("GET", path + "/bench/stored-" + random.nextInt(STORED) + SAS, "", "");
        };
    }

    private static byte[] insert(HttpConnection connection, String path, String partitionKey, String rowKey) {
        return connection.request("POST", path + "/bench" + SAS, JSON, TableBenchmark.entity(partitionKey, rowKey));
    }

    private byte[] putBlob(HttpConnection connection, String path, String name) {
        return connection.request("PUT", path + "/bench/" + name + SAS, "x-ms-blob-type: BlockBlob\r\n",
                LARGE_BLOBS.contains(this) ? LARGE_BLOB : BLOB);
    }
}
