package io.lazuli.bench;

import io.lazuli.api.storage.AccountApi;
import io.lazuli.api.storage.OfAccount;
import io.lazuli.bench.Workload.Service;
import io.lazuli.cli.admin.AdminClient;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/** Writes evenly to many accounts that have one queue, table and container each, through all edge nodes. */
final class AccountsLoad {

    private static final int ACCOUNTS = 100;
    private static final List<Service> SERVICES = List.of(Service.values());
    private static final int CONNECTIONS_PER_ENDPOINT = 4;
    private static final int MAX_PRINTED_FAILURES = 10;
    /** A blob of up to 32 KiB would stay in its row, and reach no extent. */
    private static final String BLOB = "b".repeat(40 << 10);

    private final List<Account> accounts = new ArrayList<>();
    private final LaunchedCloud cloud;

    private record Account(String path, String sas) {

        byte[] create(HttpConnection connection, Service service) {
            return switch (service) {
                case BLOB -> connection.request("PUT", path + "/bench" + sas + "&restype=container", "", "");
                case QUEUE -> connection.request("PUT", path + "/bench" + sas, "", "");
                case TABLE -> connection.request("POST", path + "/Tables" + sas, Workload.JSON, "{\"TableName\":\"bench\"}");
            };
        }

        byte[] write(HttpConnection connection, Service service) {
            String name = UUID.randomUUID().toString();
            return switch (service) {
                case BLOB -> connection.request("PUT", path + "/bench/" + name + sas, "x-ms-blob-type: BlockBlob\r\n", BLOB);
                case QUEUE -> connection.request("POST", path + "/bench/messages" + sas, "", Workload.MESSAGE);
                case TABLE -> connection.request("POST", path + "/bench" + sas, Workload.JSON, TableBenchmark.entity("p", name));
            };
        }
    }

    record Result(int requests, int failedRequests, long longestWaitNanos) {}

    AccountsLoad(LaunchedCloud cloud) {
        this.cloud = cloud;
    }

    void createAccounts() throws IOException {
        AdminClient admin = cloud.adminClient();
        for (int number = 0; number < ACCOUNTS; number++) {
            String name = "share" + number;
            admin.call(AccountApi.CREATE, new OfAccount(name));
            String key = admin.call(AccountApi.KEYS, new OfAccount(name)).key1();
            Account account = new Account("/" + name, Workload.sasQuery(name, key));
            for (Service service : SERVICES) {
                try (HttpConnection connection = new HttpConnection(endpoint(service, number))) {
                    send(connection, account.create(connection, service));
                }
            }
            accounts.add(account);
        }
    }

    /** A request that fails is counted, and is not repeated. */
    Result run(int perSecond, int seconds) throws InterruptedException, ExecutionException {
        List<URI> endpoints = IntStream.range(0, cloud.nodes() * CONNECTIONS_PER_ENDPOINT).boxed()
                .flatMap(turn -> SERVICES.stream().map(service -> endpoint(service, turn))).toList();
        AtomicInteger failures = new AtomicInteger();
        long[] latenciesNanos = ConstantRate.run(endpoints, perSecond, seconds, (connection, number) -> {
            Account account = accounts.get(number / SERVICES.size() % ACCOUNTS);
            try {
                send(connection, account.write(connection, SERVICES.get(number % SERVICES.size())));
            } catch (IOException e) {
                if (failures.incrementAndGet() <= MAX_PRINTED_FAILURES) {
                    System.err.println("a write to " + account.path() + " has failed: " + e);
                }
            }
        });
        return new Result(latenciesNanos.length, failures.get(), Arrays.stream(latenciesNanos).max().orElse(0));
    }

    private URI endpoint(Service service, int turn) {
        return cloud.endpoints(service).get(turn % cloud.nodes());
    }

    private static void send(HttpConnection connection, byte[] request) throws IOException {
        int status = connection.exchange(request);
        if (status / 100 != 2) {
            throw new IOException("the answer was " + status + ": " + connection.body());
        }
    }
}
