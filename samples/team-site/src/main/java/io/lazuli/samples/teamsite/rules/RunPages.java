package io.lazuli.samples.teamsite.rules;

import io.lazuli.samples.teamsite.base.Refusal;
import io.lazuli.samples.teamsite.items.Item;
import io.lazuli.samples.teamsite.items.Items;
import io.lazuli.samples.teamsite.sites.Membership;
import io.lazuli.samples.teamsite.sites.Needs;
import io.lazuli.samples.teamsite.sites.Right;
import io.lazuli.samples.teamsite.sites.Site;
import io.lazuli.samples.teamsite.web.Post;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.springframework.http.ResponseEntity;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;

/** The runs of a site's rules, and what people do about them. */
@Controller
@RequestMapping("/sites/{site}")
public final class RunPages {

    enum Answer { APPROVE, REJECT }

    /** @param notes with the trouble of a webhook that is still tried */
    public record Shown(long id, String ruleName, String title, String url, String cause, OffsetDateTime startedAt, boolean open,
            Tag tag, List<String> notes) {}

    /** @param style a class of the style sheet */
    public record Tag(String text, String style) {}

    private final Runs runs;
    private final Approvals approvals;
    private final Items items;

    RunPages(Runs runs, Approvals approvals, Items items) {
        this.runs = runs;
        this.approvals = approvals;
        this.items = items;
    }

    @GetMapping("/rules/runs")
    public String recent(Membership member, @RequestParam(defaultValue = "" + Long.MAX_VALUE) long before, Model model) {
        List<Run> found = runs.recent(member.site(), before);
        Map<Long, Item> byId = items.byId(member.site().id(), found.stream().map(Run::itemId).toList());
        model.addAttribute("runs", found.stream().filter(run -> byId.containsKey(run.itemId()))
                        .map(run -> shown(run, byId.get(run.itemId()), member.site())).toList())
                .addAttribute("older", found.size() == Runs.MAX_SHOWN ? found.getLast().id() : null);
        return "rules/runs";
    }

    private static Shown shown(Run run, Item item, Site site) {
        Stream<String> trouble = Stream.of(run.webhookProblem()).filter(problem -> !problem.isEmpty())
                .map(problem -> problem + " It is tried again.");
        return new Shown(run.id(), run.design().name(), item.title(), item.url(site),
                run.author().name() + " " + run.event().name().toLowerCase(Locale.ROOT) + " it", run.startedAt(), run.isOpen(),
                tag(run), Stream.concat(run.notes().stream(), trouble).toList());
    }

    private static Tag tag(Run run) {
        return switch (run.outcome()) {
            case RUNNING ->
                new Tag(run.action().filter(Action.Ask.class::isInstance).isPresent() ? "Waiting" : "Running", "tone-1");
            case DONE -> run.verdict() == Verdict.NONE ? new Tag("Done", "tone-4")
                    : new Tag(run.verdict().label(), run.verdict() == Verdict.APPROVED ? "tone-4" : "tone-2");
            case FAILED -> new Tag("Failed", "tone-5");
            case STOPPED -> new Tag("Stopped", "");
        };
    }

    @PostMapping("/rules/runs/{id}/stop")
    @Needs(Right.OWN)
    public ResponseEntity<?> stop(Membership member, Post post, @PathVariable long id) {
        return post.once(() -> {
            Run run = runs.lock(member.site().id(), id).orElseThrow(Refusal::notFound);
            if (!run.isOpen()) {
                throw Refusal.conflict("This run has ended already.");
            }
            runs.stop(run, member.person().name() + " stopped it.");
            return member.site().url() + "/rules/runs";
        });
    }

    /** @param shown the version of the item on the approver's page */
    @PostMapping("/approvals/{id}")
    @Needs(Right.READ)
    public ResponseEntity<?> answer(Membership member, Post post, @PathVariable long id, @RequestParam Answer answer,
            @RequestParam(defaultValue = "") String comment, @RequestParam(defaultValue = "") String shown) {
        return post.once(() -> approvals.answer(member, id, answer == Answer.APPROVE, comment, shown));
    }

    @PostMapping("/approvals/{id}/approver")
    @Needs(Right.OWN)
    public ResponseEntity<?> handOver(Membership member, Post post, @PathVariable long id, @RequestParam String who) {
        return post.once(() -> approvals.handOver(member, id, who));
    }
}
