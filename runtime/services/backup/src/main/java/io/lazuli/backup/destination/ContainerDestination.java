package io.lazuli.backup.destination;

import io.lazuli.api.backup.BackupException;
import io.lazuli.api.backup.BackupException.Reason;
import io.lazuli.backup.work.Interrupts;
import io.lazuli.backup.work.Retry;
import io.lazuli.backup.work.Ticker;
import io.lazuli.net.client.Trust;
import io.lazuli.storage.client.AccountSignature;
import io.lazuli.storage.client.BlobCalls;
import io.lazuli.storage.client.BlobXml;
import io.lazuli.storage.client.Credential;
import io.lazuli.storage.client.Retries;
import io.lazuli.storage.client.StorageAnswer;
import io.lazuli.storage.client.StorageClient;
import io.lazuli.storage.client.StorageRequest;
import java.io.IOException;
import java.net.ConnectException;
import java.nio.channels.UnresolvedAddressException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * A container of an Azure-compatible account. Each file is a block blob that one request writes. All requests can be repeated.
 */
final class ContainerDestination implements Destination {

    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);
    /** A request may take this long, and the time of its bytes at the slowest rate. */
    private static final long REQUEST_TIMEOUT_SECONDS = 60;
    private static final long SLOWEST_BYTES_PER_SECOND = 32 << 10;
    /** Until the service has answered once: a mistyped address is reported soon. */
    private static final Duration FIRST_PATIENCE = Duration.ofSeconds(3);
    /** Far more than any file of a backup, and than a page of a list. */
    private static final int MAX_ANSWER_BYTES = 256 << 20;
    private static final int PAGE_BLOBS = 1000;
    private static final int MAX_PAGES = 100_000;

    private final ContainerAddress address;
    private final Ticker ticker;
    private final StorageClient service;
    private volatile boolean hasAnswered;

    ContainerDestination(ContainerAddress address, Optional<String> accountKey, Trust trust, Ticker ticker) {
        this.address = address;
        this.ticker = ticker;
        Credential credential = Credential.signature(
                address.signature().isEmpty() ? signer(address, accountKey)::ofEverything : address::signature);
        this.service = new StorageClient(List.of(address.url()), credential, CONNECT_TIMEOUT, MAX_ANSWER_BYTES).trusting(trust);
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
        StorageAnswer listed = listPage("", "", 1);
        if (!code(listed).equals("ContainerNotFound")) {
            page(listed);
            return;
        }
        StorageAnswer created = send(BlobCalls.createContainer(""), 0);
        if (!code(created).equals("ContainerAlreadyExists")) {
            require(created, "create");
        }
    }

    @Override
    public void write(String name, byte[] bytes, int lengthBytes) {
        require(send(BlobCalls.put(address.pathOf(name), bytes, lengthBytes), lengthBytes), "write " + name + " to");
    }

    @Override
    public Optional<byte[]> read(String name, long offset, int maxBytes) {
        StorageAnswer answer = send(BlobCalls.range(address.pathOf(name), offset, Math.max(1, maxBytes)), maxBytes);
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
            BlobXml.Page page = page(listPage(directory + "/", marker, PAGE_BLOBS));
            page.blobs().stream().filter(blob -> blob.name().startsWith(address.prefix()))
                    .map(blob -> new Listed(
                            blob.name().substring(address.prefix().length()), blob.lengthBytes(), blob.modified()))
                    .filter(file -> file.name().lastIndexOf('/') == directory.length()).forEach(files::add);
            marker = page.nextMarker();
            if (marker.isEmpty()) {
                return files;
            }
        }
        throw new BackupException(Reason.FAILED, "the list of " + address + " does not end");
    }

    @Override
    public void delete(String name) {
        StorageAnswer answer = send(BlobCalls.delete(address.pathOf(name)), 0);
        if (!code(answer).equals("BlobNotFound")) {
            require(answer, "delete " + name + " from");
        }
    }

    @Override
    public void close() {
        service.close();
    }

    @Override
    public String toString() {
        return address.toString();
    }

    private StorageAnswer listPage(String prefix, String marker, int maxBlobs) {
        return send(BlobCalls.list("", address.prefix() + prefix, "", marker, OptionalInt.of(maxBlobs)), 0);
    }

    private BlobXml.Page page(StorageAnswer answer) {
        try {
            return BlobXml.page(require(answer, "list"));
        } catch (IOException e) {
            throw new BackupException(Reason.FAILED, address + " does not answer with a list of blobs: is it a blob service?", e);
        }
    }

    /** Repeats by {@link Retry}, as all calls of a backup do. The bytes are those of the request or of its answer. */
    private StorageAnswer send(StorageRequest request, long bytes) {
        Duration timeout = Duration.ofSeconds(REQUEST_TIMEOUT_SECONDS + bytes / SLOWEST_BYTES_PER_SECOND);
        return new Retry(ticker, hasAnswered ? Retry.PATIENCE : FIRST_PATIENCE).get(() -> {
            try {
                StorageAnswer answer = service.send(request, timeout, Retries.NONE);
                hasAnswered = true;
                if (answer.isFaultOfService() || answer.code().equals("Md5Mismatch")) {
                    throw unavailable(answer.cause());
                }
                return answer;
            } catch (IOException e) {
                throw unavailable(describe(e));
            } catch (InterruptedException e) {
                throw Interrupts.failure();
            }
        });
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
    private byte[] require(StorageAnswer answer, String action) {
        if (answer.isOk()) {
            return answer.body();
        }
        String hint = answer.status() == 403 || answer.status() == 401
                ? "; check the key, or that the signature has not expired and allows reading, writing, deleting and listing"
                : "";
        throw new BackupException(Reason.FAILED, "cannot " + action + " " + address + ": " + code(answer) + hint);
    }

    private static String code(StorageAnswer answer) {
        return answer.code().isEmpty() && answer.status() == 416 ? "InvalidRange" : answer.cause();
    }
}
