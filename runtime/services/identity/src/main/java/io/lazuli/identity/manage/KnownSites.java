package io.lazuli.identity.manage;

import io.lazuli.api.identity.UserApi;
import io.lazuli.identity.directory.Directory;
import io.lazuli.identity.directory.Fact.Group;
import io.lazuli.identity.directory.Fact.Invitation;
import io.lazuli.identity.directory.Principals;
import io.lazuli.kernel.Blocking;
import io.lazuli.service.identity.DeploymentSites;
import io.lazuli.service.identity.DeploymentSites.Site;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the sites that pages and mails may name and link. Each address is one that the cloud serves for a deployment, and never
 * comes from a request. It blocks.
 */
public record KnownSites(DeploymentSites deployments) {

    /** After this a page is shown without its sites, since a sign-in must work while the deployments cannot be listed. */
    private static final long TIMEOUT_SECONDS = 3;
    private static final Logger LOG = LoggerFactory.getLogger(KnownSites.class);

    /** Returns the default URLs of the deployments whose setup has made one of the user's groups for their owners. */
    public List<String> ownedBy(Directory directory, String userId) {
        List<Group> groups = new Principals(directory).of(userId).stream().flatMap(user -> user.groups().stream())
                .filter(name -> name.endsWith(UserApi.OWNERS_GROUP_SUFFIX))
                .flatMap(name -> directory.named(Group.class, name).stream()).toList();
        List<Site> sites = groups.isEmpty() ? List.of() : all();
        return groups.stream().flatMap(group -> sites.stream().filter(site -> isOwnedBy(site, group)).limit(1))
                .map(Site::url).toList();
    }

    /** The description names the project, so a deployment of the same name in another project gets no link. */
    private static boolean isOwnedBy(Site site, Group group) {
        return group.name().equals(site.deployment() + UserApi.OWNERS_GROUP_SUFFIX)
                && group.description().equals(UserApi.ownersGroupDescription(site.deployment(), site.project()));
    }

    /** Returns the site that the invitation leads to, if that belongs to its project. */
    public Optional<Site> siteOf(Invitation invitation) {
        String host = hostOf(invitation.homeUrl());
        return host.isEmpty() ? Optional.empty() : all().stream().filter(site -> site.project().equals(invitation.project()))
                .filter(site -> host.equalsIgnoreCase(hostOf(site.url()))).findFirst();
    }

    /** Returns the host with its port. */
    public static String hostOf(String url) {
        return url.replaceFirst("^https?://([^/]+).*", "$1");
    }

    /** Returns the hosts for a sentence. It is empty if there are no URLs. */
    public static String hostsOf(List<String> urls) {
        return urls.stream().map(KnownSites::hostOf).collect(Collectors.joining(" and "));
    }

    private List<Site> all() {
        return Blocking.await(deployments.all().toCompletableFuture().copy().orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .exceptionally(failure -> {
                    LOG.warn("a page or mail names no site, because the deployments cannot be listed: {}", failure.toString());
                    return List.of();
                }));
    }
}
