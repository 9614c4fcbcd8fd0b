package io.lazuli.storage.service.routes;

import io.lazuli.admin.AdminJson;
import io.lazuli.admin.Answer;
import io.lazuli.admin.Parameters;
import io.lazuli.storage.service.manage.PartitionView;
import io.vertx.ext.web.RoutingContext;
import java.util.concurrent.CompletionStage;

/** Shows the range partitions. Keeps no state. */
public final class PartitionRoutes {

    private static final int DEFAULT_PAGE = 100;
    private static final int MAX_PAGE = 1_000;

    private final PartitionView partitions;

    public PartitionRoutes(PartitionView partitions) {
        this.partitions = partitions;
    }

    public CompletionStage<Answer> list(RoutingContext request) {
        int maxTables = (int) Parameters.number(request, "maxTables", DEFAULT_PAGE, 1, MAX_PAGE);
        PartitionView.Kind kind = Parameters.choice(request, "kind", PartitionView.Kind.class).orElse(PartitionView.Kind.TABLES);
        return partitions.ranges(kind, Parameters.text(request, "marker", ""), maxTables)
                .thenApply(page -> Answer.ok(AdminJson.partitions(page)));
    }
}
