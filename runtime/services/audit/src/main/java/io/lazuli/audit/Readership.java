package io.lazuli.audit;

import io.lazuli.api.Permission;
import io.lazuli.api.Resource;
import io.lazuli.api.View;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Which entries one caller may read. An owner of the cloud reads all. Others read those of a project only from its creation on,
 * and those of a single resource only from the project that it is in now. Pure.
 *
 * @param createdAtMillis of the projects that exist, by name; not needed for an owner of the cloud
 */
record Readership(View view, Map<String, Long> createdAtMillis) implements Predicate<LogEntry> {

    @Override
    public boolean test(LogEntry entry) {
        String project = entry.request().project();
        if (view.project().isPresent() && !view.project().get().equals(project)) {
            return false;
        }
        if (view.caller().mayInCloud(Permission.OWN)) {
            return true;
        }
        if (entry.key().atMillis() < createdAtMillis.getOrDefault(project, Long.MAX_VALUE)) {
            return false;
        }
        return view.caller().mayInProject(Permission.OWN, project)
                || ProjectLookup.resourceOf(entry.request().resource()).filter(resource -> owns(resource, project)).isPresent();
    }

    private boolean owns(Resource resource, String project) {
        return view.ownerOf(resource).equals(project) && view.may(Permission.OWN, resource);
    }
}
