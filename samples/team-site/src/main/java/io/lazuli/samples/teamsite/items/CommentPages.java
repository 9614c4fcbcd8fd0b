package io.lazuli.samples.teamsite.items;

import io.lazuli.samples.teamsite.sites.Membership;
import io.lazuli.samples.teamsite.web.Post;
import org.springframework.http.ResponseEntity;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;

/** Takes the comments of rows and documents. */
@Controller
@RequestMapping("/sites/{site}/items/{id}/comments")
public final class CommentPages {

    private final Items items;
    private final Comments comments;

    public CommentPages(Items items, Comments comments) {
        this.items = items;
        this.comments = comments;
    }

    @PostMapping
    public ResponseEntity<?> add(Membership member, Post post, @PathVariable long id, @RequestParam String text,
            @RequestParam(defaultValue = "COMMENT") Comments.Kind kind) {
        Item item = items.require(member.site(), id);
        return post.once(() -> {
            comments.add(member, item, kind, text);
            return item.url(member.site());
        });
    }

    @PostMapping("/{commentId}/delete")
    public ResponseEntity<?> remove(Membership member, Post post, @PathVariable long id, @PathVariable long commentId) {
        Item item = items.require(member.site(), id);
        return post.once(() -> {
            comments.remove(member, item, commentId);
            return item.url(member.site());
        });
    }
}
