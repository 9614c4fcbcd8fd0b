package io.lazuli.storage.webdav;

import static io.lazuli.kernel.Blocking.await;

import io.lazuli.security.identity.DataAction;
import io.lazuli.security.identity.Principal;
import io.lazuli.storage.partition.blob.BlobService.BlobListing;
import io.lazuli.storage.partition.blob.BlobService.ContainerListing;
import io.lazuli.storage.partition.blob.BlobState;
import io.lazuli.storage.partition.blob.ContainerState;
import io.lazuli.storage.protocol.blob.BlobNames;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** The members of a folder that the user may see, read a page at a time. It blocks. One thread after the other. */
final class FolderPages {

    /** A longer list fails, because a client would take a part of it for the whole. */
    static final int MAX_MEMBERS = 500_000;

    private final DavParts parts;
    private final DavCall call;
    private final DavPath folder;
    private final Queue<Resource> page = new ArrayDeque<>();
    /** Folders that a blob without a slash has marked. Their prefixes may follow later. */
    private final Set<String> marked = new HashSet<>();
    private String marker;
    private boolean more = true;
    private int count;

    FolderPages(DavParts parts, DavCall call) {
        this.parts = parts;
        this.call = call;
        this.folder = call.path();
    }

    /** Empty at the end. */
    Optional<Resource> next() {
        while (page.isEmpty() && more) {
            marker = folder.equals(DavPath.ROOT) ? readAccounts() : folder.isAboveContainers() ? readContainers() : readBlobs();
            more = marker != null;
            count += page.size();
            if (count > MAX_MEMBERS) {
                throw new DavException(507, "The folder has more than " + MAX_MEMBERS + " members.");
            }
        }
        return Optional.ofNullable(page.poll());
    }

    private String readAccounts() {
        DataAction.Need anyContainer = DataAction.READ_BLOBS.on(null);
        await(call.login().newest()).grants().stream().flatMap(grant -> anyContainer.accountOf(grant).stream()).distinct()
                .filter(account -> !parts.accounts().keysOf(account).isEmpty()).sorted().forEach(this::addFolder);
        return null;
    }

    private String readContainers() {
        Principal user = await(call.login().newest());
        ContainerListing listing =
                await(parts.drive().blobs().listContainers(folder.account(), "", marker, Drive.PAGE_BLOBS, false));
        listing.containers().stream().map(ContainerState::name).filter(name -> !name.equals(BlobNames.LOGS)
                && DataAction.READ_BLOBS.on(name).isMetBy(user, folder.account())).forEach(this::addFolder);
        return listing.next();
    }

    private void addFolder(String name) {
        page.add(new Resource.Folder(folder.child(name), Optional.empty()));
    }

    private String readBlobs() {
        BlobListing listing = parts.drive().list(folder, "/", marker, Drive.PAGE_BLOBS);
        List<CompletionStage<Resource>> members = new ArrayList<>();
        for (BlobListing.Item item : listing.items()) {
            BlobState blob = item.state();
            DavPath path = blob == null ? folder.ofBlob(item.prefix()) : folder.withName(blob.name());
            if (!path.isAddressable() || blob == null && marked.remove(path.name())) {
                continue;
            }
            if (blob == null) {
                members.add(parts.drive().find(folder.withName(item.prefix()))
                        .thenApply(mark -> new Resource.Folder(path, mark)));
            } else if (Resource.marksFolder(blob)) {
                marked.add(path.name());
                members.add(CompletableFuture.completedStage(new Resource.Folder(path, Optional.of(blob))));
            } else {
                members.add(CompletableFuture.completedStage(new Resource.File(path, blob)));
            }
        }
        members.forEach(member -> page.add(await(member)));
        return listing.next();
    }
}
