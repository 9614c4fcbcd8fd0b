package io.lazuli.samples.teamsite.rules;

import io.lazuli.samples.teamsite.items.Item;
import io.lazuli.samples.teamsite.lists.TeamList;
import io.lazuli.samples.teamsite.sites.Site;
import java.util.Optional;

/**
 * The item of a run as it is now.
 *
 * @param list empty for a document
 */
record Subject(Site site, Optional<TeamList> list, Item item, Content content) {

    String url() {
        return item.url(site);
    }

    String quotedTitle() {
        return "“" + item.title() + "”";
    }
}
