package io.lazuli.storage.service;

import io.lazuli.api.ApiException;
import io.lazuli.api.Download;
import io.lazuli.api.Resource;
import io.lazuli.fabric.account.Account;
import io.lazuli.fabric.account.AccountOwners;
import io.lazuli.kernel.Blocking;
import io.lazuli.meter.routes.QuotaOperations;
import io.lazuli.service.blobs.AccountBlobs;
import io.lazuli.storage.model.StorageErrorCode;
import io.lazuli.storage.model.StorageException;
import io.lazuli.storage.partition.blob.BlobCommand;
import io.lazuli.storage.partition.blob.BlobConditions;
import io.lazuli.storage.partition.blob.BlobDraft;
import io.lazuli.storage.partition.blob.BlobHeaders;
import io.lazuli.storage.partition.blob.BlobService;
import io.lazuli.storage.partition.blob.BlobState;
import io.lazuli.storage.partition.blob.BlobTarget;
import io.lazuli.storage.partition.blob.ContainerCommand;
import io.lazuli.storage.partition.blob.ContainerState.PublicAccess;
import io.lazuli.storage.partition.blob.NewContent;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** Checks what a front end would, and then calls the blob service. */
record CloudBlobs(BlobService blobs, AccountOwners owners, QuotaOperations quotas) implements AccountBlobs {

    private static final BlobConditions IF_ABSENT = new BlobConditions(null, List.of("*"), null, null, null, null);

    @Override
    public void create(Container container) {
        requireAccount(container);
        try {
            await(container, blobs.changeContainer(
                    container.account(), container.name(), new ContainerCommand.Create(Map.of(), PublicAccess.NONE)));
        } catch (ApiException e) {
            if (!e.code().equals(StorageErrorCode.CONTAINER_ALREADY_EXISTS.code())) {
                throw e;
            }
        }
    }

    @Override
    public Optional<String> etagOf(Container container, String blob) {
        requireAccount(container);
        return await(container, blobs.find(container.account(), container.name(), new BlobTarget(blob))).map(BlobState::etag);
    }

    @Override
    public void put(Container container, String blob, Optional<String> etag, Download content) {
        String account = container.account();
        QuotaOperations.Quota quota = Blocking.await(quotas.quota(account));
        if (quota.bytes() > 0 && quota.storedBytes() >= quota.bytes()) {
            throw new ApiException(409, "QuotaReached",
                    "account '" + account + "' has reached its quota of " + quota.bytes() + " bytes");
        }
        BlobDraft draft = new BlobDraft(
                new BlobHeaders(content.mediaType(), null, null, null, "no-cache", null), Map.of(), null, null, null, false);
        BlobCommand put = new BlobCommand.PutBlockBlob(blob, draft, upload(container, blob, content),
                etag.map(seen -> new BlobConditions(List.of(seen), null, null, null, null, null)).orElse(IF_ABSENT),
                await(container, blobs.rules(account)));
        requireAccount(container);
        await(container, blobs.change(account, container.name(), put));
    }

    private void requireAccount(Container container) {
        String account = container.account();
        if (!Blocking.await(owners.of(account)).equals(Optional.of(container.project())) || !owners.configured().contains(account)
                && Blocking.await(owners.accounts().get(account)).phase() != Account.Phase.ACTIVE) {
            throw Resource.account(account).notFound();
        }
    }

    private NewContent upload(Container container, String blob, Download content) {
        BlobService.Upload upload =
                await(container, blobs.upload(container.account(), container.name(), blob, content.sizeBytes(), true, false));
        try {
            content.writeTo(new OutputStream() {
                @Override
                public void write(int one) {
                    write(new byte[] {(byte) one}, 0, 1);
                }

                @Override
                public void write(byte[] bytes, int offset, int length) {
                    Optional.ofNullable(upload.write(ByteBuffer.wrap(bytes, offset, length)))
                            .ifPresent(room -> await(container, room));
                }
            });
            return await(container, upload.end()).content();
        } catch (IOException | RuntimeException e) {
            upload.abandon();
            throw e instanceof IOException failed ? new UncheckedIOException(failed) : (RuntimeException) e;
        }
    }

    private static <T> T await(Container container, CompletionStage<T> call) {
        try {
            return Blocking.await(call);
        } catch (StorageException e) {
            throw new ApiException(e.error().status(), e.error().code(),
                    "container " + container.account() + "/" + container.name() + ": " + e.error().message());
        }
    }
}
