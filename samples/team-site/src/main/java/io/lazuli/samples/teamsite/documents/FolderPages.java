package io.lazuli.samples.teamsite.documents;

import io.lazuli.samples.teamsite.base.Formats;
import io.lazuli.samples.teamsite.base.Refusal;
import io.lazuli.samples.teamsite.cloud.Storage;
import io.lazuli.samples.teamsite.sites.Activity;
import io.lazuli.samples.teamsite.sites.Membership;
import io.lazuli.samples.teamsite.sites.Needs;
import io.lazuli.samples.teamsite.sites.Right;
import io.lazuli.samples.teamsite.sites.Site;
import io.lazuli.samples.teamsite.web.Post;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Clock;
import java.time.Instant;
import java.util.Optional;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;

/** The folders of a library, and what comes into them. */
@Controller
@RequestMapping("/sites/{site}/documents")
public final class FolderPages {

    private final Documents documents;
    private final Folders folders;
    private final Filing filing;
    private final Uploader uploader;
    private final Activity activity;
    private final Storage storage;
    private final Clock clock;

    FolderPages(Documents documents, Folders folders, Filing filing, Uploader uploader, Activity activity, Storage storage,
            Clock clock) {
        this.documents = documents;
        this.folders = folders;
        this.filing = filing;
        this.uploader = uploader;
        this.activity = activity;
        this.storage = storage;
        this.clock = clock;
    }

    @GetMapping
    public String show(Membership member, Model model, @RequestParam(defaultValue = "") String folder,
            @RequestParam(defaultValue = "NAME") Documents.Order sort, @RequestParam(defaultValue = "false") boolean descending,
            @RequestParam(defaultValue = "false") boolean gallery, @RequestParam(defaultValue = "1") int page) {
        Site site = member.site();
        folders.require(site, folder);
        model.addAttribute("view", new FolderView(site, folder, sort, descending, gallery))
                .addAttribute("listing", documents.list(site, folder, sort, descending, gallery, page))
                .addAttribute("orders", Documents.Order.values()).addAttribute("maxBytes", Uploader.MAX_BYTES)
                .addAttribute("account", storage.account());
        return "documents/folder";
    }

    /**
     * The body is the file.
     *
     * @param name may begin with new folders
     * @param document in place of folder and name, for a new version of that document
     * @param modified the file's time, in milliseconds since 1970
     */
    @PutMapping("/upload")
    public ResponseEntity<Post.Done> upload(Membership member, Post post, HttpServletRequest request,
            @RequestParam(defaultValue = "") String folder, @RequestParam(defaultValue = "") String name,
            @RequestParam Optional<Long> document, @RequestParam(defaultValue = "0") long modified) throws IOException {
        long length = request.getContentLengthLong();
        if (length < 0) {
            throw Refusal.of(HttpStatus.LENGTH_REQUIRED.value(), "An upload must state its length.");
        }
        if (length > Uploader.MAX_BYTES) {
            throw Refusal.tooLarge("An upload can have " + Formats.bytes(Uploader.MAX_BYTES)
                    + ". A synced folder takes larger files.");
        }
        try {
            folders.require(member.site(), folder);
            Instant time = Optional.of(Instant.ofEpochMilli(modified)).filter(Blob::isPlausible).orElseGet(clock::instant);
            Optional<Document> renewed = document.map(id -> documents.requirePresent(member.site(), id));
            String path = renewed.map(Document::path).orElseGet(() -> folder + BlobPaths.names(name));
            Document stored = uploader.put(Request.of(member, post), path, renewed, time, length, request.getInputStream());
            return ResponseEntity.ok(new Post.Done(stored.url(member.site())));
        } catch (Refusal e) {
            // A browser reads no answer before it has sent all, and would only see a broken connection.
            if (e.status() != HttpStatus.SERVICE_UNAVAILABLE.value()) {
                request.getInputStream().transferTo(OutputStream.nullOutputStream());
            }
            throw e;
        }
    }

    @PostMapping("/folders")
    public ResponseEntity<?> make(Membership member, Post post, @RequestParam(defaultValue = "") String folder,
            @RequestParam String name) {
        String path = folder + BlobPaths.names(name) + "/";
        return post.onceAfter(() -> {
            folders.require(member.site(), folder);
            filing.makeFolder(member.site(), path);
        }, () -> BlobPaths.folderUrl(member.site(), path));
    }

    /** Lets the person choose the folder into which a document or a folder goes. */
    @GetMapping("/move")
    @Needs(Right.EDIT)
    public String chooseTarget(Membership member, Model model, @RequestParam(defaultValue = "0") long document,
            @RequestParam(defaultValue = "") String folder, @RequestParam Optional<String> to,
            @RequestParam(defaultValue = "1") int page) {
        Site site = member.site();
        Optional<Document> moved = folder.isEmpty() ? Optional.of(documents.requirePresent(site, document)) : Optional.empty();
        folders.require(site, folder);
        String from = moved.map(Document::folder).orElseGet(() -> BlobPaths.parentOf(folder));
        String target = to.orElse(from);
        folders.require(site, target);
        Documents.Listing listing = documents.list(site, target, Documents.Order.NAME, false, false, page);
        String query = "?document=" + document + "&folder=" + BlobPaths.encoded(folder) + "&to=";
        model.addAttribute("moved", moved.map(Document::title).orElseGet(() -> BlobPaths.folderLabel(folder)))
                .addAttribute("back", moved.map(one -> one.url(site)).orElseGet(() -> BlobPaths.folderUrl(site, folder)))
                .addAttribute("here", site.url() + "/documents/move" + query)
                .addAttribute("action",
                        moved.map(one -> one.url(site)).orElse(site.url() + "/documents/folders") + "/move" + query)
                .addAttribute("trail", BlobPaths.trail(target)).addAttribute("isThere", target.equals(from))
                .addAttribute("isFolder", moved.isEmpty())
                .addAttribute("targets", listing.folders().stream().filter(one -> !one.path().equals(folder)).toList())
                .addAttribute("page", listing.page()).addAttribute("pages", Documents.pagesFor(listing.folderCount()));
        return "documents/move";
    }

    /** Renames a folder, or moves it into another. */
    @PostMapping("/folders/move")
    public ResponseEntity<?> move(Membership member, Post post, @RequestParam String folder, @RequestParam Optional<String> to,
            @RequestParam Optional<String> name, @RequestParam(defaultValue = "") String merge) {
        Site site = member.site();
        requireFolderPath(folder);
        String parent = to.orElse(BlobPaths.parentOf(folder));
        String target = parent + name.map(BlobPaths::name).orElse(BlobPaths.folderName(folder)) + "/";
        return post.onceAfter(() -> {
            folders.require(site, parent);
            // A repeat may find the work done.
            folders.require(site, folders.exists(site, target) ? target : folder);
            if (!target.equals(folder) && folders.exists(site, folder)) {
                filing.moveFolder(Request.of(member, post), folder, target, merge);
            }
        }, () -> {
            String url = BlobPaths.folderUrl(site, target);
            if (!target.equals(folder)) {
                activity.record(site.id(), member.actor(), to.isPresent() ? "moved the folder"
                        : "renamed the folder “" + BlobPaths.folderLabel(folder) + "” to", BlobPaths.folderLabel(target), url);
            }
            return url;
        });
    }

    @PostMapping("/folders/delete")
    public ResponseEntity<?> delete(Membership member, Post post, @RequestParam String folder) {
        Site site = member.site();
        requireFolderPath(folder);
        return post.onceAfter(() -> {
            if (folders.exists(site, folder)) {
                filing.deleteFolder(Request.of(member, post), folder);
            }
        }, () -> {
            activity.record(site.id(), member.actor(), "deleted the folder", BlobPaths.folderLabel(folder),
                    site.url() + "/documents/bin");
            return BlobPaths.folderUrl(site, BlobPaths.parentOf(folder));
        });
    }

    /** The library itself is no such folder. */
    static void requireFolderPath(String folder) {
        if (!folder.endsWith("/") || !BlobPaths.isStorable(folder)) {
            throw Refusal.notFound();
        }
    }
}
