package io.lazuli.samples.teamsite.documents;

import io.lazuli.samples.teamsite.base.Chore;
import io.lazuli.samples.teamsite.sites.Site;
import io.lazuli.samples.teamsite.sites.Sites;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Visits each site now and then. A new site is due at once, and so are all when the clerk starts. */
public abstract class SiteChore implements Chore {

    private static final Logger LOG = LoggerFactory.getLogger(SiteChore.class);
    private static final Duration INTERVAL = Duration.ofSeconds(1);
    private static final Duration RETRY_DELAY = Duration.ofSeconds(15);

    private final Map<Long, Instant> due = new HashMap<>();
    private final Sites sites;
    private final Clock clock;
    private final Duration pause;

    /** @param pause between two visits of a site */
    protected SiteChore(Sites sites, Clock clock, Duration pause) {
        this.sites = sites;
        this.clock = clock;
        this.pause = pause;
    }

    protected abstract void visit(Site site);

    @Override
    public final Duration interval() {
        return INTERVAL;
    }

    /** A round ends with its interval, so that the clerk can stop between two long visits. */
    @Override
    public final void run() {
        List<Site> all = sites.all();
        due.keySet().retainAll(all.stream().map(Site::id).collect(Collectors.toSet()));
        Instant start = clock.instant();
        for (Site site : all.stream().sorted(Comparator.comparing(this::dueAt)).toList()) {
            if (dueAt(site).isAfter(start) || clock.instant().isAfter(start.plus(INTERVAL))) {
                return;
            }
            try {
                visit(site);
                due.put(site.id(), clock.instant().plus(pause));
            } catch (RuntimeException e) {
                LOG.warn("{} has failed for the site {}", getClass().getSimpleName(), site.slug(), e);
                due.put(site.id(), clock.instant().plus(RETRY_DELAY));
            }
        }
    }

    private Instant dueAt(Site site) {
        return due.getOrDefault(site.id(), Instant.MIN);
    }
}
