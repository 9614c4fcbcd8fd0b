package io.lazuli.systemtest.api;

import io.lazuli.api.Download;
import io.lazuli.api.database.QueryApi;
import io.lazuli.database.model.Databases;
import io.lazuli.database.model.Definition;
import io.lazuli.database.query.Queries;
import io.lazuli.database.report.ReportRoutes;
import io.lazuli.database.report.ReportStore;
import io.lazuli.kernel.Clock;
import io.lazuli.service.blobs.AccountBlobs;
import io.lazuli.service.documents.Documents;
import io.lazuli.service.projects.Projects;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/** The reports of the database {@code orders}, kept in memory. A result has the values of the parameters as its row. */
final class ScriptedReports {

    private static final Databases.Entry ORDERS = new Databases.Entry(new Definition("00000000000000ab", 4, "orders", "shop", 15,
            Definition.Life.LIVE, List.of("a", "b"), "", Definition.NodeOrders.NONE), 100, 2);

    private ScriptedReports() {}

    @SuppressWarnings("unchecked")
    static ReportRoutes routes(Clock clock) {
        Script untold = new Script();
        Map<Object, String> texts = new ConcurrentHashMap<>();
        Documents documents = untold.fake(Documents.class, Map.of(
                "read", (Script.Reply) given -> Optional.ofNullable(texts.get(given[0])),
                "update", (Script.Reply) given -> texts.compute(given[0],
                        (name, text) -> ((Function<Optional<String>, String>) given[1]).apply(Optional.ofNullable(text)))));
        Databases databases = untold.fake(Databases.class, Map.of("list", List.of(ORDERS),
                "find", (Script.Reply) given -> Optional.of(ORDERS).filter(any -> given[0].equals("orders"))));
        Queries queries = untold.fake(Queries.class, Map.of(
                "run", (Script.Reply) given -> result((QueryApi.Query) given[1]),
                "download", (Script.Reply) given -> file((String) given[3])));
        return new ReportRoutes(new ReportStore(documents, start -> List.of(), databases, () -> true), queries,
                untold.fake(AccountBlobs.class, Map.of()), untold.fake(Projects.class, Map.of("of", Optional.of("shop"))), clock);
    }

    private static QueryApi.Result result(QueryApi.Query query) {
        return new QueryApi.Result(
                query.parameters().stream().map(one -> new QueryApi.Column(one.name(), one.type(), "text")).toList(),
                List.of(query.parameters().stream().map(QueryApi.Parameter::value).toList()), null, "node-2", true, 7);
    }

    private static Download file(String name) throws IOException {
        FileChannel content = FileChannel.open(
                Files.writeString(Files.createTempFile("report", null), "total\n"), StandardOpenOption.DELETE_ON_CLOSE);
        return new Download(name + ".csv", "text/csv; charset=utf-8", content, content.size(), "", content);
    }
}
