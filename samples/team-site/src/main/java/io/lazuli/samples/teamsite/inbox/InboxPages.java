package io.lazuli.samples.teamsite.inbox;

import io.lazuli.samples.teamsite.base.Refusal;
import io.lazuli.samples.teamsite.people.Person;
import io.lazuli.samples.teamsite.web.Post;
import java.util.List;
import org.springframework.http.ResponseEntity;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseBody;
import org.springframework.web.servlet.mvc.method.annotation.SseEmitter;

/** A person's notifications. */
@Controller
@RequestMapping("/inbox")
public final class InboxPages {

    /** @param newest null if nothing is unread */
    public record Unread(long count, Inbox.Notification newest) {}

    private final Inbox inbox;
    private final LiveInbox live;

    InboxPages(Inbox inbox, LiveInbox live) {
        this.inbox = inbox;
        this.live = live;
    }

    @GetMapping
    public String show(Person person, Model model) {
        List<Inbox.Notification> notifications = inbox.of(person);
        model.addAttribute("notifications", notifications)
                .addAttribute("newestId", notifications.stream().mapToLong(Inbox.Notification::id).max().orElse(0));
        return "sites/inbox";
    }

    @GetMapping("/live")
    public SseEmitter live(Person person) {
        return live.open(person);
    }

    @GetMapping("/unread")
    @ResponseBody
    public Unread unread(Person person) {
        long count = inbox.countUnread(person);
        return new Unread(count, count == 0 ? null : inbox.of(person).stream().findFirst().orElse(null));
    }

    @PostMapping("/{id}/open")
    public ResponseEntity<?> open(Person person, Post post, @PathVariable long id) {
        return post.once(() -> inbox.markRead(person, id).orElseThrow(Refusal::notFound));
    }

    @PostMapping("/read")
    public ResponseEntity<?> markRead(Person person, Post post, @RequestParam long upTo) {
        return post.once(() -> {
            inbox.markReadUpTo(person, upTo);
            return "/inbox";
        });
    }
}
