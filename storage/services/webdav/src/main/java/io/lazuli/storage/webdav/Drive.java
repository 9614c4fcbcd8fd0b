package io.lazuli.storage.webdav;

import static io.lazuli.kernel.Blocking.await;

import io.lazuli.security.identity.Principal;
import io.lazuli.storage.client.FileBlobs;
import io.lazuli.storage.model.StorageErrorCode;
import io.lazuli.storage.model.StorageException;
import io.lazuli.storage.partition.blob.AccountRules;
import io.lazuli.storage.partition.blob.Attribution;
import io.lazuli.storage.partition.blob.BlobCommand;
import io.lazuli.storage.partition.blob.BlobConditions;
import io.lazuli.storage.partition.blob.BlobDraft;
import io.lazuli.storage.partition.blob.BlobHeaders;
import io.lazuli.storage.partition.blob.BlobService;
import io.lazuli.storage.partition.blob.BlobService.BlobListing;
import io.lazuli.storage.partition.blob.BlobService.BlobQuery;
import io.lazuli.storage.partition.blob.BlobService.Received;
import io.lazuli.storage.partition.blob.BlobState;
import io.lazuli.storage.partition.blob.BlobTarget;
import io.lazuli.storage.partition.blob.ContainerState;
import io.lazuli.storage.partition.blob.NewContent;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Blobs seen as files and folders. It knows neither rights nor locks. All methods block. */
final class Drive {

    /** Of the blobs that one request copies, moves or deletes. */
    static final int MAX_TREE_BLOBS = 10_000;
    static final int PAGE_BLOBS = 250;

    private static final BlobService.Include CURRENT = new BlobService.Include(false, false, false, false);
    private static final NewContent EMPTY = new NewContent.Inline(new byte[0]);
    private static final Logger LOG = LoggerFactory.getLogger(Drive.class);

    private final BlobService service;
    private final Attribution attribution;
    private final BlobService blobs;

    Drive(BlobService service) {
        this(service, Attribution.of(""), service);
    }

    private Drive(BlobService service, Attribution attribution, BlobService blobs) {
        this.service = service;
        this.attribution = attribution;
        this.blobs = blobs;
    }

    /** The drive for the changes of one user. */
    Drive by(Principal user) {
        return with(Attribution.of(user.text()));
    }

    /** The drive for the copy with which that blob moves. */
    Drive copying(BlobState source) {
        return with(attribution.copying(source));
    }

    /** The drive for the deletion that completes the move to that blob. */
    Drive deletingFor(BlobState copy) {
        return with(attribution.deletingFor(copy));
    }

    private Drive with(Attribution other) {
        return new Drive(service, other, service.attributed(other));
    }

    BlobService blobs() {
        return blobs;
    }

    /** @param folderFirst decides if there are both a blob {@code a} and blobs below {@code a/} */
    Resource resolve(DavPath path, boolean folderFirst) {
        if (!path.isInContainer()) {
            return path.isAboveContainers() || container(path).isPresent()
                    ? new Resource.Folder(path, Optional.empty()) : new Resource.Missing(path);
        }
        try {
            Optional<BlobState> own = await(find(path));
            boolean isFile = own.isPresent() && !Resource.marksFolder(own.get());
            if (own.isPresent() && !isFile) {
                return new Resource.Folder(path, own);
            }
            Optional<BlobState> first = isFile && !folderFirst ? Optional.empty() : firstIn(path);
            if (first.isPresent()) {
                return new Resource.Folder(path, first.filter(blob -> blob.name().equals(path.prefix())));
            }
            return isFile ? new Resource.File(path, own.get()) : new Resource.Missing(path);
        } catch (StorageException failure) {
            ignore(failure, StorageErrorCode.CONTAINER_NOT_FOUND);
            return new Resource.Missing(path);
        }
    }

    /** A page may be empty although more follows. */
    private Optional<BlobState> firstIn(DavPath folder) {
        String marker = null;
        do {
            BlobListing page = list(folder, null, marker, 1);
            if (!page.items().isEmpty()) {
                return Optional.of(page.items().getFirst().state());
            }
            marker = page.next();
        } while (marker != null);
        return Optional.empty();
    }

    Optional<ContainerState> container(DavPath path) {
        try {
            return Optional.of(await(blobs.container(path.account(), path.container())));
        } catch (StorageException failure) {
            ignore(failure, StorageErrorCode.CONTAINER_NOT_FOUND);
            return Optional.empty();
        }
    }

    CompletionStage<Optional<BlobState>> find(DavPath path) {
        return blobs.find(path.account(), path.container(), new BlobTarget(path.name()));
    }

    BlobListing list(DavPath folder, String delimiter, String marker, int max) {
        return await(blobs.list(
                folder.account(), folder.container(), new BlobQuery(folder.prefix(), delimiter, marker, null, max, CURRENT)));
    }

    /** All blobs that make up a file or folder, in the order of their names. */
    List<BlobState> tree(Resource root) {
        List<BlobState> found = new ArrayList<>();
        root.blob().filter(blob -> blob.name().equals(root.path().name())).ifPresent(found::add);
        if (root instanceof Resource.Folder) {
            String marker = null;
            do {
                BlobListing page = list(root.path(), null, marker, PAGE_BLOBS);
                page.items().forEach(item -> found.add(item.state()));
                if (found.size() > MAX_TREE_BLOBS) {
                    throw new DavException(403, "The folder " + root.path().name() + " holds more than " + MAX_TREE_BLOBS
                            + " files and folders. Copy, move or delete it in parts.");
                }
                marker = page.next();
            } while (marker != null);
        }
        return found;
    }

    /** @throws DavException 409 unless the folder exists in which the path lies */
    void requireParent(DavPath path) {
        if (!(resolve(path.parent(), true) instanceof Resource.Folder)) {
            throw new DavException(409, "The folder " + path.parent().href(true) + " does not exist.");
        }
    }

    /** Comes before each request that writes. Nothing is remembered, because a container can be made again under its name. */
    void keepVersions(DavPath path) {
        await(blobs.keepVersions(path.account(), path.container()));
    }

    /** The blob as it is afterwards. */
    BlobState change(DavPath path, Function<AccountRules, BlobCommand> command) {
        return await(blobs.change(path.account(), path.container(), command.apply(rules(path)))).state();
    }

    AccountRules rules(DavPath path) {
        return await(blobs.rules(path.account()));
    }

    /** Takes in bytes that no blob names yet. If {@code source} throws, they are dropped. */
    Received receive(DavPath path, long lengthBytes, Consumer<BlobService.Upload> source) {
        BlobService.Upload upload = await(blobs.upload(path.account(), path.container(), path.name(), lengthBytes, true, true));
        try {
            source.accept(upload);
            return await(upload.end());
        } catch (RuntimeException failure) {
            upload.abandon();
            throw failure;
        }
    }

    /** @param content null for none */
    BlobState put(DavPath path, BlobDraft draft, NewContent content, BlobConditions conditions) {
        return change(path, rules ->
                new BlobCommand.PutBlockBlob(path.name(), draft, content == null ? EMPTY : content, conditions, rules));
    }

    /** Returns false if a blob of that name was there already. */
    boolean createEmpty(DavPath path, BlobDraft draft) {
        try {
            put(path, draft, null, unchanged(Optional.empty(), null));
            return true;
        } catch (StorageException failure) {
            ignore(failure, StorageErrorCode.BLOB_ALREADY_EXISTS);
            return false;
        }
    }

    /** Returns false if the folder was marked already. */
    boolean markFolder(DavPath folder) {
        return createEmpty(folder.withName(folder.prefix()), draft(BlobHeaders.NONE, FileBlobs.FOLDER_METADATA));
    }

    /** A folder that other programs have filled has no blob of its own. It must not vanish with its last file. */
    void keepParent(DavPath removed) {
        DavPath parent = removed.parent();
        try {
            if (parent.isInContainer() && !resolve(parent, true).exists()) {
                markFolder(parent);
            }
        } catch (StorageException failure) {
            // The request itself has succeeded, also on a full disk.
            LOG.info("an empty folder in {}/{} is not kept: {}", parent.account(), parent.container(), failure.getMessage());
        }
    }

    /** Deletes a blob only if it is still as it was seen. One that is gone counts as deleted. */
    void delete(DavPath container, BlobState seen, String leaseId) {
        try {
            await(blobs.delete(container.account(), container.container(), new BlobTarget(seen.name()),
                    BlobCommand.Delete.DeleteSnapshots.NONE, false, unchanged(Optional.of(seen), leaseId), rules(container)));
        } catch (StorageException failure) {
            if (failure.error() == StorageErrorCode.CONDITION_NOT_MET) {
                throw new DavException(409, "The file " + seen.name() + " was changed meanwhile, so it stays.");
            }
            ignore(failure, StorageErrorCode.BLOB_NOT_FOUND);
        }
    }

    /** The conditions that a blob is still as it was seen, or still absent. */
    static BlobConditions unchanged(Optional<BlobState> seen, String leaseId) {
        return seen.map(blob -> new BlobConditions(List.of(blob.etag()), null, null, null, null, leaseId))
                .orElseGet(() -> new BlobConditions(null, List.of("*"), null, null, null, null));
    }

    static BlobDraft draft(BlobHeaders headers, Map<String, String> metadata) {
        return new BlobDraft(headers, metadata, null, null, null, false);
    }

    /** Throws the failure unless it is one of these. */
    static void ignore(StorageException failure, StorageErrorCode... expected) {
        if (!List.of(expected).contains(failure.error())) {
            throw failure;
        }
    }
}
