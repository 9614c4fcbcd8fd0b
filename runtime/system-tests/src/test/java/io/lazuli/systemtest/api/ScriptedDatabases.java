package io.lazuli.systemtest.api;

import io.lazuli.api.database.ArchiveApi;
import io.lazuli.api.database.DatabaseApi;
import io.lazuli.api.database.OptionApi;
import io.lazuli.database.archive.ArchiveOperations;
import io.lazuli.database.archive.ArchiveRoutes;
import io.lazuli.database.backup.ConversionRoutes;
import io.lazuli.database.model.DatabaseException;
import io.lazuli.database.model.DatabaseStatus;
import io.lazuli.database.model.Databases;
import io.lazuli.database.model.Definition;
import io.lazuli.database.model.DiskPressure;
import io.lazuli.database.routes.DatabaseOperations;
import io.lazuli.database.routes.DatabaseRoutes;
import io.lazuli.database.routes.OptionOperations;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** The database {@code orders}, and {@code silent}, whose supervisor does not answer. Other names are reasons to refuse. */
final class ScriptedDatabases {

    private static final DatabaseStatus STATUS = new DatabaseStatus("00000000000000ab", DatabaseStatus.Health.DEGRADED, 4, 3,
            "node-2", 1, 3, DiskPressure.AMPLE, List.of(
                    new DatabaseStatus.Copy("node-1", DatabaseStatus.Role.STANDBY, true, 64, 7_000, 1, 11, 9_500),
                    new DatabaseStatus.Copy("node-2", DatabaseStatus.Role.PRIMARY, true, 0, 8_000, 5, 12, 9_501),
                    new DatabaseStatus.Copy("node-3", DatabaseStatus.Role.AWAY, true, -1, 0, 0, 0, 0)),
            List.of("node-3 does not answer."));

    private ScriptedDatabases() {}

    static DatabaseRoutes routes(Script script) {
        Script.Reply named = given -> seen(((DatabaseOperations.Named) given[0]).name(), "shop");
        OptionApi.Extensions extensions = new OptionApi.Extensions(List.of(new OptionApi.Extension("vector", List.of("node-3"))));
        return new DatabaseRoutes(script.fake(DatabaseOperations.class, Map.<String, Object>of(
                "list", List.of(seen("orders", "shop"), seen("silent", "default")),
                "show", named, "switchOver", named, "acceptLoss", named,
                "create", (Script.Reply) given -> seen((String) given[0], (String) given[1]),
                "logins", new Databases.Logins(2, List.of("former", "current")),
                "roll", new DatabaseApi.Rolled("orders", "orders_a", "orders_b", 3, List.of("Updating cart.")))),
                script.fake(OptionOperations.class, Map.<String, Object>of(
                        "addLogin", named, "set", named, "allowScratch", named, "restart", named,
                        "log", new OptionApi.Log("node-2", List.of("ERROR:  division by zero")),
                        "extensions", extensions, "allowExtension", extensions)),
                host -> new DatabaseApi.Address(host, 10_032, 10_033, "required", null), Runnable::run);
    }

    static ArchiveRoutes archives(Script script) {
        List<ArchiveApi.Span> ranges = List.of(new ArchiveApi.Span(200, 300), new ArchiveApi.Span(400, 900));
        return new ArchiveRoutes(script.fake(ArchiveOperations.class, Map.<String, Object>of(
                "list", List.of(
                        new ArchiveApi.Archive("orders", "shop", STATUS.id(), 15, 0, 0, ranges, 5_000, 700, "A disk is full.",
                                ""),
                        new ArchiveApi.Archive("past", "default", "00000000000000ac", 15, 950, 2_950, ranges, 4_000, 0, "", "")),
                "restore", (Script.Reply) given -> new ArchiveApi.Progress(
                        "before", given[1].equals("orders") ? ArchiveApi.Progress.DONE : "fetching", 10, 20, 500))),
                        Runnable::run);
    }

    static ConversionRoutes conversions() {
        return new ConversionRoutes((wish, from, locale) -> from.equals("orders") ? ArchiveApi.Progress.DONE : "loading",
                Runnable::run);
    }

    private static DatabaseOperations.Seen seen(String name, String project) {
        Definition definition = new Definition(STATUS.id(), 4, name, project, 15, Definition.Life.LIVE, List.of("a", "b"), "",
                new Definition.NodeOrders(List.of("node-1"), List.of(), List.of()));
        return new DatabaseOperations.Seen(new Databases.Entry(definition, 100, 2), switch (name) {
            case "orders" -> Optional.of(STATUS);
            case "silent" -> Optional.empty();
            default -> throw new DatabaseException(DatabaseException.Reason.valueOf(name.toUpperCase(Locale.ROOT)), "refused");
        });
    }
}
