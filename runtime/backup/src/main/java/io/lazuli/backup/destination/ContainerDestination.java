package io.lazuli.backup.destination;

import io.lazuli.api.backup.BackupException;
import io.lazuli.api.backup.BackupException.Reason;
import io.lazuli.api.backup.Page;
import io.lazuli.backup.work.Interrupts;
import io.lazuli.backup.work.Retry;
import io.lazuli.backup.work.Ticker;
import io.lazuli.storage.client.AccountSignature;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.channels.UnresolvedAddressException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/**
 * A container of an Azure-compatible account. Each file is a block blob that one request writes. All requests can be repeated.
 */
final class ContainerDestination implements Destination {

    private static final String VERSION = "2021-12-02";
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);
    /** A request may take this long, and the time of its bytes at the slowest rate. */
    private static final long REQUEST_TIMEOUT_SECONDS = 60;
    private static final long SLOWEST_BYTES_PER_SECOND = 32 << 10;
    /** Until the service has answered once: a mistyped address is reported soon. */
    private static final Duration FIRST_PATIENCE = Duration.ofSeconds(3);
    private static final int PAGE_BLOBS = 1000;
    private static final int MAX_PAGES = 100_000;

    private final ContainerAddress address;
    private final Supplier<String> signature;
    private final Ticker ticker;
    private final HttpClient http;
    private volatile boolean hasAnswered;

    ContainerDestination(ContainerAddress address, Optional<String> accountKey, Ticker ticker) {
        this.address = address;
        this.signature = address.signature().isEmpty() ? signer(address, accountKey)::ofEverything : address::signature;
        this.ticker = ticker;
        this.http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(CONNECT_TIMEOUT).build();
    }

    private static AccountSignature signer(ContainerAddress address, Optional<String> accountKey) {
        String key = accountKey.map(String::strip).filter(text -> !text.isEmpty()).orElseThrow(() -> new BackupException(
                Reason.FAILED, address + " needs a shared access signature in its URL, or the key of its account"));
        try {
            return new AccountSignature(address.account(), key);
        } catch (IllegalArgumentException e) {
            throw new BackupException(Reason.FAILED, "the account key for " + address + " is not Base64");
        }
    }

    /** Looks first, because a signature for one container may not create it. */
    @Override
    public void create() {
        HttpResponse<byte[]> listed = listPage("", "", 1);
        if (!code(listed).equals("ContainerNotFound")) {
            BlobListing.parse(require(listed, "list"), address);
            return;
        }
        HttpResponse<byte[]> created = send("PUT", address.url() + "?restype=container&", Map.of(), BodyPublishers.noBody(), 0);
        if (!code(created).equals("ContainerAlreadyExists")) {
            require(created, "create");
        }
    }

    @Override
    public void write(String name, byte[] bytes, int lengthBytes) {
        Map<String, String> headers = Map.of("x-ms-blob-type", "BlockBlob", "Content-MD5", md5(bytes, lengthBytes));
        require(send("PUT", address.urlOf(name) + "?", headers, BodyPublishers.ofByteArray(bytes, 0, lengthBytes), lengthBytes),
                "write " + name + " to");
    }

    @Override
    public Optional<byte[]> read(String name, long offset, int maxBytes) {
        Map<String, String> range = Map.of("x-ms-range", "bytes=" + offset + "-" + (offset + Math.max(1, maxBytes) - 1));
        HttpResponse<byte[]> answer = send("GET", address.urlOf(name) + "?", range, BodyPublishers.noBody(), maxBytes);
        return switch (code(answer)) {
            case "BlobNotFound" -> Optional.empty();
            case "InvalidRange" -> Optional.of(new byte[0]);
            default -> Optional.of(require(answer, "read " + name + " from"));
        };
    }

    @Override
    public List<Listed> list(String directory) {
        List<Listed> files = new ArrayList<>();
        String marker = "";
        for (int pages = 0; pages < MAX_PAGES; pages++) {
            Page<Listed> page = BlobListing.parse(require(listPage(directory + "/", marker, PAGE_BLOBS), "list"), address);
            page.values().stream().filter(file -> file.name().lastIndexOf('/') == directory.length()).forEach(files::add);
            if (!page.hasNext()) {
                return files;
            }
            marker = page.next();
        }
        throw new BackupException(Reason.FAILED, "the list of " + address + " does not end");
    }

    @Override
    public void delete(String name) {
        HttpResponse<byte[]> answer =
                send("DELETE", address.urlOf(name) + "?", Map.of("x-ms-delete-snapshots", "include"), BodyPublishers.noBody(), 0);
        if (!code(answer).equals("BlobNotFound")) {
            require(answer, "delete " + name + " from");
        }
    }

    @Override
    public void close() {
        http.shutdownNow();
    }

    @Override
    public String toString() {
        return address.toString();
    }

    private HttpResponse<byte[]> listPage(String prefix, String marker, int maxBlobs) {
        String url = address.url() + "?restype=container&comp=list&maxresults=" + maxBlobs
                + "&prefix=" + ContainerAddress.encode(address.prefix() + prefix)
                + (marker.isEmpty() ? "" : "&marker=" + ContainerAddress.encode(marker));
        return send("GET", url + "&", Map.of(), BodyPublishers.noBody(), 0);
    }

    /** @param url ends where the signature begins */
    private HttpResponse<byte[]> send(String method, String url, Map<String, String> headers, BodyPublisher body, long bytes) {
        return new Retry(ticker, hasAnswered ? Retry.PATIENCE : FIRST_PATIENCE).get(() -> {
            HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(url + signature.get()))
                    .header("x-ms-version", VERSION).method(method, body);
            headers.forEach(request::header);
            HttpResponse<byte[]> answer = exchange(request.build(), REQUEST_TIMEOUT_SECONDS + bytes / SLOWEST_BYTES_PER_SECOND);
            hasAnswered = true;
            int status = answer.statusCode();
            if (status >= 500 || status == 408 || status == 429 || code(answer).equals("Md5Mismatch")) {
                throw unavailable(code(answer));
            }
            return answer;
        });
    }

    /** The client's own time limit would not cover the body of the answer. */
    private HttpResponse<byte[]> exchange(HttpRequest request, long timeoutSeconds) {
        Future<HttpResponse<byte[]>> answer = http.sendAsync(request, BodyHandlers.ofByteArray());
        try {
            return answer.get(timeoutSeconds, TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            throw unavailable(describe(e.getCause()));
        } catch (TimeoutException e) {
            throw unavailable("no answer in " + timeoutSeconds + " s");
        } catch (InterruptedException e) {
            throw Interrupts.failure();
        } finally {
            answer.cancel(true);
        }
    }

    private static String describe(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof UnresolvedAddressException) {
                return "the name of its host is not known";
            }
        }
        if (failure.getMessage() == null) {
            return failure instanceof ConnectException ? "cannot connect" : failure.getClass().getSimpleName();
        }
        return failure.getMessage().replaceAll("sig=\\S*", "sig=...");
    }

    private BackupException unavailable(String cause) {
        return new BackupException(Reason.BUSY, address + " is not available: " + cause);
    }

    /** The body of a refusal is not shown: it may repeat the URL. */
    private byte[] require(HttpResponse<byte[]> answer, String action) {
        if (answer.statusCode() / 100 == 2) {
            return answer.body();
        }
        String hint = answer.statusCode() == 403 || answer.statusCode() == 401
                ? "; check the key, or that the signature has not expired and allows reading, writing, deleting and listing"
                : "";
        throw new BackupException(Reason.FAILED, "cannot " + action + " " + address + ": " + code(answer) + hint);
    }

    private static String code(HttpResponse<byte[]> answer) {
        return answer.headers().firstValue("x-ms-error-code")
                .orElse(answer.statusCode() == 416 ? "InvalidRange" : "HTTP status " + answer.statusCode());
    }

    private static String md5(byte[] bytes, int lengthBytes) {
        try {
            MessageDigest md5 = MessageDigest.getInstance("MD5");
            md5.update(bytes, 0, lengthBytes);
            return Base64.getEncoder().encodeToString(md5.digest());
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has MD5", e);
        }
    }
}
