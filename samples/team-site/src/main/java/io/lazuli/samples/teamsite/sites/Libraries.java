package io.lazuli.samples.teamsite.sites;

import com.azure.storage.blob.BlobContainerClient;
import com.azure.storage.blob.models.BlobErrorCode;
import com.azure.storage.blob.models.BlobStorageException;
import com.azure.storage.blob.options.BlobContainerCreateOptions;
import io.lazuli.samples.teamsite.base.Chore;
import io.lazuli.samples.teamsite.base.Db;
import io.lazuli.samples.teamsite.base.Refusal;
import io.lazuli.samples.teamsite.base.Settings;
import io.lazuli.samples.teamsite.base.Typed;
import io.lazuli.samples.teamsite.cloud.Management;
import io.lazuli.samples.teamsite.cloud.Storage;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Service;

/**
 * Makes and removes the container of each site, and gives the members the same rights on it. It takes away only grants that the
 * site has given, so an operator's own stay.
 */
@Service
public final class Libraries implements Chore {

    private static final Logger LOG = LoggerFactory.getLogger(Libraries.class);
    private static final Duration INTERVAL = Duration.ofSeconds(1);
    /** All sites are checked so often, which repairs what a restore or a person has changed in the cloud. */
    private static final Duration CHECK_INTERVAL = Duration.ofMinutes(1);
    private static final Duration RETRY_DELAY = Duration.ofSeconds(5);
    private static final int MAX_PROBLEM_LENGTH = 400;
    private static final String MAKER_METADATA = "teamsite";

    /** Whether the container's rights are those of the members, and if not, what has failed. */
    public record State(boolean aligned, String problem) {}

    record Due(long id, String slug, String name, boolean deleted, long membersVersion) {}

    private final Db db;
    private final Storage storage;
    private final Management management;
    private final Members members;
    private final Settings settings;
    private final Clock clock;

    public Libraries(Db db, Storage storage, Management management, Members members, Settings settings, Clock clock) {
        this.db = db;
        this.storage = storage;
        this.management = management;
        this.members = members;
        this.settings = settings;
        this.clock = clock;
    }

    /** @throws Refusal if one of the containers exists and is not of this deployment, since the members would get its blobs */
    void create(Site site) {
        for (String name : List.of(site.container(), site.previewContainer())) {
            BlobContainerClient container = storage.container(name);
            try {
                container.createWithResponse(Map.of(MAKER_METADATA, settings.deployment()), null, null, null);
            } catch (BlobStorageException e) {
                if (!BlobErrorCode.CONTAINER_ALREADY_EXISTS.equals(e.getErrorCode())) {
                    throw e;
                }
                if (!settings.deployment().equals(container.getProperties().getMetadata().get(MAKER_METADATA))) {
                    throw Refusal.conflict("The container “" + name + "” exists and belongs to something else. "
                            + "Choose another address.").at("slug");
                }
            }
        }
    }

    State state(Site site) {
        return db.sql("select members_version = granted_version and grant_problem = '' as aligned, grant_problem as problem "
                + "from sites where id = ?", site.id()).query(State.class).single();
    }

    @Override
    public Duration interval() {
        return INTERVAL;
    }

    @Override
    public void run() {
        db.sql("""
                select id, slug, name, deleted, members_version from sites where check_at <= ?
                order by members_version = granted_version, check_at limit 20""", clock.instant())
                .query(Due.class).list().forEach(this::follow);
    }

    /** A change of the members during this call leaves the site due. */
    private void follow(Due due) {
        Site site = new Site(due.id(), due.slug(), due.name());
        try {
            alignGrants(site);
            if (due.deleted()) {
                remove(site);
                return;
            }
            repair(site);
            // If the members have changed meanwhile, this round may have undone the work of a second clerk.
            db.sql("""
                    update sites set granted_version = ?, grant_problem = '',
                        check_at = case members_version when ? then ?::timestamptz else '-infinity' end where id = ?""",
                    due.membersVersion(), due.membersVersion(), clock.instant().plus(CHECK_INTERVAL), site.id()).update();
        } catch (RuntimeException e) {
            LOG.warn("The container {} does not follow its site yet", site.container(), e);
            db.sql("update sites set grant_problem = ?, check_at = ? where id = ?",
                    Typed.shortened(Typed.oneLine(String.valueOf(e.getMessage())), MAX_PROBLEM_LENGTH),
                    clock.instant().plus(RETRY_DELAY), site.id()).update();
        }
    }

    /** With an SDK, an editor can delete the container, and make a public one in its place. */
    private void repair(Site site) {
        for (String name : List.of(site.container(), site.previewContainer())) {
            BlobContainerClient container = storage.container(name);
            if (!container.exists()) {
                container.createIfNotExistsWithResponse(
                        new BlobContainerCreateOptions().setMetadata(Map.of(MAKER_METADATA, settings.deployment())), null, null);
            } else if (container.getProperties().getBlobPublicAccess() != null) {
                LOG.warn("The container {} was public, and is private again", name);
                container.setAccessPolicy(null, null);
            }
        }
    }

    /** One grant that fails holds up no other. */
    private void alignGrants(Site site) {
        String scope = storage.scope() + "/container/" + site.container();
        Map<String, Members.Member> missing = new HashMap<>();
        members.of(site).stream().filter(Members.Member::active)
                .forEach(member -> missing.put(member.principal() + " " + member.access().dataRole(), member));
        List<Management.Grant> surplus = new ArrayList<>();
        for (Management.Grant grant : management.grants(scope)) {
            if (missing.remove(grant.principal() + " " + grant.role()) == null && management.isOwn(grant)) {
                surplus.add(grant);
            }
        }
        List<Runnable> steps = new ArrayList<>();
        // A grant names its principal, and the name of a deleted member may be somebody else's by now.
        missing.values().forEach(member -> steps.add(() -> {
            if (member.directoryId().isEmpty() || management.principal(member.directoryId()).isPresent()) {
                management.grant(member.principal(), member.access().dataRole(), scope);
            }
        }));
        // These come last, so that a changed right has no gap in which a sync would be refused.
        surplus.forEach(grant -> steps.add(() -> management.revoke(grant)));
        List<Management.Failure> failures = new ArrayList<>();
        for (Runnable step : steps) {
            try {
                step.run();
            } catch (Management.Failure e) {
                failures.add(e);
            }
        }
        if (!failures.isEmpty()) {
            throw failures.getFirst();
        }
    }

    private void remove(Site site) {
        storage.container(site.container()).deleteIfExists();
        storage.container(site.previewContainer()).deleteIfExists();
        db.sql("delete from sites where id = ?", site.id()).update();
    }
}
