package io.lazuli.storage.protocol.analytics;

import io.lazuli.kernel.Blocking;
import io.lazuli.security.StorageService;
import io.lazuli.storage.model.StorageErrorCode;
import io.lazuli.storage.model.StorageException;
import io.lazuli.storage.partition.blob.AccountRules;
import io.lazuli.storage.partition.blob.BlobCommand;
import io.lazuli.storage.partition.blob.BlobCommand.Delete.DeleteSnapshots;
import io.lazuli.storage.partition.blob.BlobConditions;
import io.lazuli.storage.partition.blob.BlobDraft;
import io.lazuli.storage.partition.blob.BlobHeaders;
import io.lazuli.storage.partition.blob.BlobService;
import io.lazuli.storage.partition.blob.BlobService.BlobListing;
import io.lazuli.storage.partition.blob.BlobService.BlobQuery;
import io.lazuli.storage.partition.blob.BlobService.Include;
import io.lazuli.storage.partition.blob.BlobService.Upload;
import io.lazuli.storage.partition.blob.BlobTarget;
import io.lazuli.storage.partition.blob.ContainerCommand;
import io.lazuli.storage.partition.blob.ContainerState;
import io.lazuli.storage.partition.blob.NewContent;
import io.lazuli.storage.partition.properties.ServiceProperties;
import io.lazuli.storage.partition.queue.QueueService;
import io.lazuli.storage.partition.table.TableService;
import io.lazuli.storage.protocol.blob.BlobNames;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The accounts' containers {@code $logs}. Source: "Azure Storage analytics logging". All methods block.
 *
 * @param properties reads an account's properties of each service
 */
public record LogContainers(
        BlobService blobs, Map<StorageService, Function<String, CompletionStage<ServiceProperties>>> properties) {
    private static final DateTimeFormatter HOUR =
            DateTimeFormatter.ofPattern("/uuuu/MM/dd/HH'00'/", Locale.ROOT).withZone(ZoneOffset.UTC);
    private static final BlobConditions IF_ABSENT = new BlobConditions(null, List.of("*"), null, null, null, null);
    private static final int MAX_NAME_CONFLICTS = 10;
    private static final int PAGE_BLOBS = 1_000;
    private static final int PART_BYTES = 64 << 10;

    public static LogContainers of(BlobService blobs, QueueService queues, TableService tables) {
        return new LogContainers(blobs, Map.of(StorageService.BLOB, blobs::getServiceProperties,
                StorageService.QUEUE, queues::getServiceProperties, StorageService.TABLE, tables::getServiceProperties));
    }

    void create(String account) {
        ContainerCommand create = new ContainerCommand.Create(Map.of(), ContainerState.PublicAccess.NONE);
        succeeds(blobs.changeContainer(account, BlobNames.LOGS, create), StorageErrorCode.CONTAINER_ALREADY_EXISTS);
    }

    /** Takes the next number of the hour. Other nodes do the same, so a blob is written only where there is none. */
    void write(LogBatch batch) {
        String account = batch.target().account();
        String folder = batch.target().service().label() + HOUR.format(batch.target().hour());
        BlobDraft draft = new BlobDraft(BlobHeaders.NONE, batch.metadata(), null, null, null, false);
        create(account);
        for (int conflicts = 0; conflicts < MAX_NAME_CONFLICTS; conflicts++) {
            int number = names(account, folder)
                    .mapToInt(name -> Integer.parseInt(name.substring(folder.length(), name.lastIndexOf('.'))) + 1)
                    .max().orElse(0);
            String name = String.format(Locale.ROOT, "%s%06d.log", folder, number);
            BlobCommand put = new BlobCommand.PutBlockBlob(
                    name, draft, upload(account, name, batch.content()), IF_ABSENT, AccountRules.NONE);
            if (succeeds(blobs.changeUnmetered(account, BlobNames.LOGS, put), StorageErrorCode.BLOB_ALREADY_EXISTS)) {
                return;
            }
        }
        throw new StorageException(StorageErrorCode.SERVER_BUSY);
    }

    private NewContent upload(String account, String name, byte[] content) {
        Upload upload = Blocking.await(blobs.upload(account, BlobNames.LOGS, name, content.length, true, false));
        try {
            for (int at = 0; at < content.length; at += PART_BYTES) {
                Optional.ofNullable(upload.write(ByteBuffer.wrap(content, at, Math.min(PART_BYTES, content.length - at))))
                        .ifPresent(Blocking::await);
            }
            return Blocking.await(upload.end()).content();
        } catch (RuntimeException e) {
            upload.abandon();
            throw e;
        }
    }

    /** Deletes the logs of the hours that have ended longer ago than their service's retention. */
    public void expire(String account, Instant now) {
        if (!succeeds(blobs.container(account, BlobNames.LOGS), StorageErrorCode.CONTAINER_NOT_FOUND)) {
            return;
        }
        properties.forEach((service, read) -> {
            ServiceProperties.Retention retention = Blocking.await(read.apply(account)).logging().retention();
            if (retention.enabled()) {
                String firstKept = service.label() + HOUR.format(now.minus(Duration.ofDays(retention.days())));
                names(account, service.label() + "/").takeWhile(name -> name.compareTo(firstKept) < 0).forEach(name -> succeeds(
                        blobs.changeUnmetered(account, BlobNames.LOGS, new BlobCommand.Delete(new BlobTarget(name),
                                DeleteSnapshots.NONE, List.of(), 0, false, BlobConditions.NONE, AccountRules.NONE)),
                        StorageErrorCode.BLOB_NOT_FOUND));
            }
        });
    }

    /** In order; pages are read as they are needed. */
    private Stream<String> names(String account, String prefix) {
        Function<String, BlobListing> pageAt = marker -> Blocking.await(blobs.list(account, BlobNames.LOGS,
                new BlobQuery(prefix, null, marker, null, PAGE_BLOBS, new Include(false, false, false, false))));
        return Stream.iterate(
                        pageAt.apply(null), Objects::nonNull, page -> page.next() == null ? null : pageAt.apply(page.next()))
                .flatMap(page -> page.items().stream()).map(item -> item.state().name());
    }

    private static boolean succeeds(CompletionStage<?> call, StorageErrorCode expectedRefusal) {
        try {
            Blocking.await(call);
            return true;
        } catch (StorageException e) {
            if (e.error() != expectedRefusal) {
                throw e;
            }
            return false;
        }
    }
}
