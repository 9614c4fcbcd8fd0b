package io.lazuli.samples.teamsite.documents;

import io.lazuli.samples.teamsite.base.Formats;
import io.lazuli.samples.teamsite.base.Refusal;
import io.lazuli.samples.teamsite.sites.Activity;
import io.lazuli.samples.teamsite.sites.Membership;
import io.lazuli.samples.teamsite.sites.Site;
import io.lazuli.samples.teamsite.web.Post;
import java.util.ArrayList;
import java.util.List;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;

/** What was deleted in a library, wherever that was done. */
@Controller
@RequestMapping("/sites/{site}/documents")
public final class BinPages {

    private final Documents documents;
    private final Versions versions;
    private final Filing filing;
    private final Activity activity;

    BinPages(Documents documents, Versions versions, Filing filing, Activity activity) {
        this.documents = documents;
        this.versions = versions;
        this.filing = filing;
        this.activity = activity;
    }

    @GetMapping("/bin")
    public String show(Membership member, Model model, @RequestParam(defaultValue = "1") int page) {
        Documents.Listing listing = documents.bin(member.site(), page);
        model.addAttribute("listing", listing).addAttribute("days", Library.KEPT.toDays())
                .addAttribute("folders",
                        listing.documents().stream().map(Document::deletedWith).filter(folder -> !folder.isEmpty())
                        .distinct().map(BlobPaths.Crumb::new).toList());
        return "documents/bin";
    }

    @PostMapping("/{id}/restore")
    public ResponseEntity<?> restore(Membership member, Post post, @PathVariable long id) {
        Document document = documents.require(member.site(), id);
        return post.onceAfter(() -> versions.undelete(Request.of(member, post), document, false),
                () -> document.url(member.site()));
    }

    /** Brings back what was deleted with a folder. A document whose name is taken by now stays in the bin. */
    @PostMapping("/folders/restore")
    public ResponseEntity<?> restoreFolder(Membership member, Post post, @RequestParam String folder) {
        Site site = member.site();
        FolderPages.requireFolderPath(folder);
        return post.onceAfter(() -> restoreAll(Request.of(member, post), folder), () -> {
            String url = BlobPaths.folderUrl(site, folder);
            activity.record(site.id(), member.actor(), "restored the folder", BlobPaths.folderLabel(folder), url);
            return url;
        });
    }

    private void restoreAll(Request request, String folder) {
        List<String> causes = new ArrayList<>();
        filing.inTime(documents.deletedWith(request.site(), folder, Filing.MAX_FOLDER_BLOBS), document -> {
            try {
                versions.undelete(request, document, true);
            } catch (Refusal e) {
                if (e.status() == HttpStatus.SERVICE_UNAVAILABLE.value()) {
                    throw e;
                }
                causes.add("“" + document.title() + "”: " + e.getMessage());
            }
        });
        if (!causes.isEmpty()) {
            throw Refusal.conflict("All is restored but " + Formats.count(causes.size(), "document") + ". " + causes.getFirst());
        }
    }
}
