package io.lazuli.fabric.backup;

import io.lazuli.api.backup.Item;
import io.lazuli.fabric.project.NetworkJson;
import io.lazuli.fabric.project.ProjectTable;
import io.lazuli.fabric.project.RuleList;
import io.lazuli.fabric.project.StoredProjects;
import io.lazuli.service.network.ProjectNetwork.SharedPort;
import java.util.List;

/** The shared ports in the item of a deployment. They come back only with it, and only for the very project that had them. */
record SavedSharing(StoredProjects projects) {

    private static final String PORTS = "sharedPorts";
    private static final String CREATED = "withCreatedAtMillis";

    static void addTo(Item item, ProjectTable table) {
        table.listed().stream().flatMap(entry -> entry.rules().shared().stream())
                .filter(port -> port.deployment().equals(item.name()))
                .forEach(port -> table.find(port.withProject()).ifPresent(other -> item.properties().withArrayProperty(PORTS)
                        .add(NetworkJson.json(port).put(CREATED, other.createdAtMillis()))));
    }

    /** It blocks, and may be repeated. */
    void restore(Item item, String project) {
        if (item.properties().has(PORTS)) {
            FabricCalls.await(projects.change(table ->
                    table.changedRules(project, rules -> rules.withShared(RuleList.with(rules.shared(), valid(item, table))))));
        }
    }

    private static List<SharedPort> valid(Item item, ProjectTable table) {
        return item.properties().path(PORTS).valueStream().filter(json -> table.find(NetworkJson.sharedPort(json).withProject())
                        .filter(other -> other.createdAtMillis() == json.required(CREATED).asLong()).isPresent())
                .map(NetworkJson::sharedPort).toList();
    }
}
