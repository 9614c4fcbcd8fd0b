package io.lazuli.cli.local;

import io.lazuli.api.PublicAddresses;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;

/** What Azure's SDKs are given to find an account of a cloud. */
public final class ConnectionString {

    public static final String ACCOUNT = "devstoreaccount1";
    /** Published by Microsoft for its storage emulator; it protects nothing and exists in development mode only. */
    public static final String ACCOUNT_KEY =
            "Eby8vdM02xNOcqFlqUwJPLlmEtlCDXJ1OUzFT50uSRZ6IFsuFq2UVErCz4I6tq/K1SZFPTOtr/KBHBeksoGMGw==";

    private ConnectionString() {}

    public static String development(LocalNode node) {
        Map<String, String> endpoints = node.conf().endpoints();
        return of(ACCOUNT, node.conf().secured().accountKey().orElse(ACCOUNT_KEY), endpoints.get("queue"),
                Optional.of(endpoints.get("table")), Optional.of(endpoints.get("blob")), PublicAddresses.NONE);
    }

    /** What {@code up} tells clients. The short form means the emulator's addresses, whichever cloud has them. */
    public static String advice(LocalNode node) {
        if (!node.conf().development()) {
            return "Azure Storage clients: 'lazuli account connection-string NAME' prints what they need.";
        }
        if (node.conf().secured().accountKey().isPresent()) {
            return "Azure Storage clients: 'lazuli account connection-string " + ACCOUNT + "' prints what they need.";
        }
        boolean asEmulator = List.of("127.0.0.1", "localhost").contains(node.conf().host()) && Stream.of("blob", "queue", "table")
                .allMatch(service -> node.conf().ports().get(service).equals(PortPlan.ports(1, 0).get(service)))
                && node.conf().scheme("blob").equals("http");
        return "Azure Storage clients:" + (asEmulator ? " UseDevelopmentStorage=true, or" : "") + "\n  " + development(node);
    }

    /**
     * The public addresses go before the endpoints.
     *
     * @param queueEndpoint {@code http://host:port}, so also the others
     */
    public static String of(String account, String key, String queueEndpoint, Optional<String> tableEndpoint,
            Optional<String> blobEndpoint, PublicAddresses addresses) {
        BinaryOperator<String> url =
                (service, endpoint) -> addresses.ofAccount(service, account).orElse(endpoint + "/" + account);
        String queues = url.apply("queue", queueEndpoint);
        return "DefaultEndpointsProtocol=" + (queues.startsWith("https:") ? "https" : "http") + ";AccountName=" + account
                + ";AccountKey=" + key + ";"
                + blobEndpoint.map(endpoint -> "BlobEndpoint=" + url.apply("blob", endpoint) + ";").orElse("")
                + "QueueEndpoint=" + queues + ";"
                + tableEndpoint.map(endpoint -> "TableEndpoint=" + url.apply("table", endpoint) + ";").orElse("");
    }
}
