package io.lazuli.samples.teamsite.sites;

import io.lazuli.samples.teamsite.base.Chore;
import io.lazuli.samples.teamsite.cloud.Management;
import io.lazuli.samples.teamsite.cloud.Storage;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.springframework.stereotype.Service;

/** Takes back the site's grants on containers that belong to no site, as after the database was restored to an earlier time. */
@Service
public final class StrayGrants implements Chore {

    private static final Duration INTERVAL = Duration.ofMinutes(5);

    private final Management management;
    private final Storage storage;
    private final Sites sites;

    public StrayGrants(Management management, Storage storage, Sites sites) {
        this.management = management;
        this.storage = storage;
        this.sites = sites;
    }

    @Override
    public Duration interval() {
        return INTERVAL;
    }

    @Override
    public void run() {
        // The grants are read first, so that those of a new site do not look stray.
        List<Management.Grant> grants = management.grants(storage.scope());
        Set<String> scopes =
                sites.all().stream().map(site -> storage.scope() + "/container/" + site.container()).collect(Collectors.toSet());
        grants.stream().filter(grant -> management.isOwn(grant) && !scopes.contains(grant.scope())).forEach(management::revoke);
    }
}
