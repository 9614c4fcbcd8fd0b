package io.lazuli.storage.service.manage;

import io.lazuli.api.ApiException;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.security.AccountKeys;
import io.lazuli.storage.partition.blob.BlobService;
import io.lazuli.storage.partition.properties.LifecycleRule;
import io.lazuli.storage.partition.properties.ServiceProperties;
import io.lazuli.storage.protocol.service.LifecyclePolicy;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** An account's settings for its blobs, kept with its blob service's properties. Keeps nothing. */
public final class AccountBlobSettings implements BlobSettingsOperations {

    private final BlobService blobs;
    private final FormatLevel level;
    private final AccountKeys accounts;

    public AccountBlobSettings(BlobService blobs, AccountKeys accounts, FormatLevel level) {
        this.level = level;
        this.blobs = blobs;
        this.accounts = accounts;
    }

    @Override
    public CompletionStage<BlobSettings> blobSettings(String account) {
        return properties(account).thenApply(AccountBlobSettings::settings).exceptionallyCompose(AccountBlobSettings::asAdminFailure);
    }

    @Override
    public CompletionStage<BlobSettings> setBlobSettings(String account, Optional<Boolean> versioning, Optional<Integer> containerRetentionDays) {
        return properties(account).thenCompose(there -> blobs.changeServiceProperties(account, present -> present.with(present.blobs()
                .withVersioning(versioning.orElse(present.blobs().versioning()))
                .withContainerRetentionDays(containerRetentionDays.orElse(present.blobs().containerRetentionDays())))))
                .thenApply(AccountBlobSettings::settings).exceptionallyCompose(AccountBlobSettings::asAdminFailure);
    }

    @Override
    public CompletionStage<String> lifecycle(String account) {
        return properties(account).thenApply(present -> LifecyclePolicy.write(present.blobs().lifecycle()))
                .exceptionallyCompose(AccountBlobSettings::asAdminFailure);
    }

    @Override
    public CompletionStage<String> setLifecycle(String account, byte[] policy) {
        try {
            return keepLifecycle(account, supported(LifecyclePolicy.read(policy), level.current()));
        } catch (ApiException e) {
            return CompletableFuture.failedStage(e);
        } catch (LifecyclePolicy.Malformed e) {
            return CompletableFuture.failedStage(new ApiException(400, "InvalidLifecyclePolicy", e.getMessage()));
        }
    }

    /** The rules, if every node of a cloud at that level follows them in full. */
    static List<LifecycleRule> supported(List<LifecycleRule> rules, int formatLevel) {
        if (formatLevel < FormatLevel.UPDATES && rules.stream().anyMatch(LifecycleRule::usesTagsOrCreation)) {
            throw new ApiException(503, "Unavailable", "not every node of the cloud is known to support blobIndexMatch and "
                    + "the creation age of base blobs; upgrade and start all nodes first");
        }
        return rules;
    }

    @Override
    public CompletionStage<String> clearLifecycle(String account) {
        return keepLifecycle(account, List.of());
    }

    private CompletionStage<String> keepLifecycle(String account, List<LifecycleRule> rules) {
        return properties(account)
                .thenCompose(there -> blobs.changeServiceProperties(account, present -> present.with(present.blobs().withLifecycle(rules))))
                .thenApply(done -> LifecyclePolicy.write(rules))
                .exceptionallyCompose(AccountBlobSettings::asAdminFailure);
    }

    private CompletionStage<ServiceProperties> properties(String account) {
        return accounts.keysOf(account).isEmpty()
                ? CompletableFuture.failedStage(new ApiException(404, "AccountNotFound", "there is no account '" + account + "'"))
                : blobs.getServiceProperties(account);
    }

    private static BlobSettings settings(ServiceProperties properties) {
        return new BlobSettings(properties.blobs().versioning(), properties.blobs().containerRetentionDays());
    }

    private static <T> CompletionStage<T> asAdminFailure(Throwable failure) {
        return CompletableFuture.failedStage(StorageFailures.forAdmin(failure));
    }
}
