package io.lazuli.api.access;

import io.lazuli.api.Empty;
import io.lazuli.api.Endpoint;
import io.lazuli.api.Permission;
import io.lazuli.api.Target;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Whether the cloud keeps its teams apart. */
public final class IsolationApi {

    public static final Endpoint<Empty, Findings> GAPS = Endpoint.get(
            "/isolation", Permission.READ, Empty.class, Findings.class,
            "Tells a reader of the cloud what fails to keep teams apart, once it has a second project or a principal that is no"
                    + " owner").on(Target.ANY);

    /** The topic of a diagnosis that has the {@link Findings} of routes on the cloud's own host names. */
    public static final String ROUTES_TOPIC = "routes-on-own-names";
    /** The same for hubs that lie outside their project's account. */
    public static final String HUBS_TOPIC = "hubs-outside-projects";
    /** The same for routes that contradict the grants of wildcards. */
    public static final String WILDCARDS_TOPIC = "routes-against-wildcards";

    private IsolationApi() {}

    public record Findings(List<Finding> findings) {

        /** One line for each remedy. */
        public List<String> warnings() {
            Map<String, String> byRemedy = findings.stream().collect(Collectors.groupingBy(
                    Finding::remedy, LinkedHashMap::new, Collectors.mapping(Finding::problem, Collectors.joining(", and "))));
            return byRemedy.entrySet().stream()
                    .map(gaps -> "teams are not kept apart, because " + gaps.getValue() + "; " + gaps.getKey()).toList();
        }
    }

    /** Each text is a sentence without its capital and its full stop. */
    public record Finding(String problem, String consequence, String remedy) {}
}
