package io.lazuli.samples.teamsite.customers;

import io.lazuli.samples.teamsite.sites.Activity;
import io.lazuli.samples.teamsite.sites.Membership;
import io.lazuli.samples.teamsite.web.Post;
import org.springframework.http.ResponseEntity;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;

/** Adds the lists for customers to a site. */
@Controller
public final class CustomerPages {
    private final Customers customers;
    private final Activity activity;

    public CustomerPages(Customers customers, Activity activity) {
        this.customers = customers;
        this.activity = activity;
    }

    @PostMapping("/sites/{site}/customers")
    public ResponseEntity<?> add(Membership member, Post post, @RequestParam String currency) {
        return post.once(() -> {
            String url = customers.addTo(member.site(), currency);
            activity.record(member.site().id(), member.actor(), "added the lists for", "customers", url);
            return url;
        });
    }
}
