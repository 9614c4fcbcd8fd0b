package io.lazuli.monitor.events;

import io.lazuli.api.Permission;
import io.lazuli.api.Resource;
import io.lazuli.api.View;
import io.lazuli.monitor.events.EventLog.Event;
import io.lazuli.service.projects.Project;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The events that a caller may see. Each stays with the project that it has happened in, so the next owner of a name sees none
 * of the earlier one's. Pure.
 *
 * @param createdAtMillis of the projects that exist, by name
 */
record VisibleEvents(View view, Map<String, Long> createdAtMillis) implements Predicate<Event> {

    static VisibleEvents of(View view, List<Project> projects) {
        return new VisibleEvents(view, projects.stream().collect(Collectors.toMap(Project::name, Project::createdAtMillis)));
    }

    @Override
    public boolean test(Event event) {
        Resource resource = event.resource();
        if (resource.equals(Resource.CLOUD)) {
            return view.seesCloud();
        }
        String project = event.projectOrDefault();
        if (!view.sees(resource, project)) {
            return false;
        }
        boolean sameProject = event.atMillis() >= createdAtMillis.getOrDefault(project, Long.MAX_VALUE);
        return view.seesCloud() || sameProject
                && (view.caller().mayInProject(Permission.READ, project) || view.ownerOf(resource).equals(project));
    }
}
