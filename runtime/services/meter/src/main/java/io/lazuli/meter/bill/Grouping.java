package io.lazuli.meter.bill;

import io.lazuli.meter.MeterException;
import io.lazuli.meter.project.Payer;
import io.lazuli.meter.project.Payers;
import java.util.Map;

/**
 * What names the groups of a report: the values of a tag, projects, or else owners.
 *
 * @param tag a key; empty for none
 */
public record Grouping(String tag, boolean byProject) {

    public Grouping {
        if (byProject && !tag.isEmpty()) {
            throw MeterException.invalid("a report is split either by a tag or by project, not by both");
        }
        tag = tag.isEmpty() ? "" : Tags.key(tag);
    }

    String groupOf(String holding, Map<String, String> tags, Payers payers) {
        if (byProject) {
            return Scope.PROJECT + payers.projectOf(holding);
        }
        return tag.isEmpty() ? Payer.ownerOf(holding) : tags.getOrDefault(tag, "");
    }

    String tagOrNull() {
        return tag.isEmpty() ? null : tag;
    }
}
