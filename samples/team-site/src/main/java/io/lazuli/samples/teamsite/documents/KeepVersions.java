package io.lazuli.samples.teamsite.documents;

import io.lazuli.samples.teamsite.cloud.Storage;
import io.lazuli.samples.teamsite.sites.Site;
import io.lazuli.samples.teamsite.sites.Sites;
import java.time.Clock;
import java.time.Duration;

/**
 * Lets each library keep versions, also of what a program writes with an SDK. A container that is made again has forgotten it.
 */
public final class KeepVersions extends SiteChore {

    private static final Duration PAUSE = Duration.ofMinutes(1);

    private final Storage storage;

    KeepVersions(Sites sites, Clock clock, Storage storage) {
        super(sites, clock, PAUSE);
        this.storage = storage;
    }

    @Override
    protected void visit(Site site) {
        Library.of(storage, site).keepVersions();
    }
}
