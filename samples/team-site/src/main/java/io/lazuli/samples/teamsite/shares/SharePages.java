package io.lazuli.samples.teamsite.shares;

import io.lazuli.samples.teamsite.documents.BlobPaths;
import io.lazuli.samples.teamsite.documents.Document;
import io.lazuli.samples.teamsite.documents.Documents;
import io.lazuli.samples.teamsite.documents.Folders;
import io.lazuli.samples.teamsite.sites.Activity;
import io.lazuli.samples.teamsite.sites.Membership;
import io.lazuli.samples.teamsite.sites.Needs;
import io.lazuli.samples.teamsite.sites.Right;
import io.lazuli.samples.teamsite.sites.Site;
import io.lazuli.samples.teamsite.web.Post;
import jakarta.servlet.http.HttpServletRequest;
import java.util.Optional;
import org.springframework.http.HttpHeaders;
import org.springframework.http.ResponseEntity;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;

/** Where members make and withdraw links. Readers do not see them, since a link could be passed on. */
@Controller
@RequestMapping("/sites/{site}/documents/links")
@Needs(Right.EDIT)
public final class SharePages {

    private final Shares shares;
    private final Documents documents;
    private final Folders folders;
    private final Activity activity;
    private final HttpServletRequest currentRequest;

    SharePages(Shares shares, Documents documents, Folders folders, Activity activity, HttpServletRequest currentRequest) {
        this.shares = shares;
        this.documents = documents;
        this.folders = folders;
        this.activity = activity;
        this.currentRequest = currentRequest;
    }

    @GetMapping
    public String list(Membership member, Model model) {
        model.addAttribute("links", shares.of(member.site()));
        return "shares/all";
    }

    @PostMapping
    public ResponseEntity<?> add(Membership member, Post post, @RequestParam(defaultValue = "0") long document,
            @RequestParam(defaultValue = "") String folder, @RequestParam int days,
            @RequestParam(defaultValue = "") String password) {
        Site site = member.site();
        Optional<Document> shared = folder.isEmpty() ? Optional.of(documents.requirePresent(site, document)) : Optional.empty();
        folders.require(site, folder);
        String hash = shares.hashOf(password);
        return post.once(() -> {
            shares.add(member, shared, folder, days, hash);
            String url = shared.map(one -> one.url(site)).orElseGet(() -> BlobPaths.folderUrl(site, folder));
            activity.record(site.id(), member.actor(), "made a link for outsiders to",
                    shared.map(Document::title).orElseGet(() -> BlobPaths.folderLabel(folder)), url);
            return url;
        });
    }

    @PostMapping("/{id}/withdraw")
    public ResponseEntity<?> withdraw(Membership member, Post post, @PathVariable long id) {
        return post.once(() -> {
            shares.withdraw(member.site(), id);
            return member.site().url() + "/documents/links";
        });
    }

    /** The whole address of a link, under the name by which this member has reached the site. Templates call it. */
    public String addressOf(Share share) {
        return (isSecure(currentRequest) ? "https://" : "http://") + currentRequest.getHeader(HttpHeaders.HOST) + share.url();
    }

    static boolean isSecure(HttpServletRequest request) {
        return "https".equals(request.getHeader("X-Forwarded-Proto"));
    }
}
