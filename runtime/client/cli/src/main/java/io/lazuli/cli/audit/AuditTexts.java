package io.lazuli.cli.audit;

import static io.lazuli.cli.terminal.Table.orDash;

import io.lazuli.api.Csv;
import io.lazuli.api.Endpoint;
import io.lazuli.api.audit.AuditApi.Entry;
import io.lazuli.cli.terminal.Console;
import io.lazuli.cli.terminal.Table;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.stream.Stream;

/** Entries of the audit log for people and for spreadsheets. Strangers choose some of their texts. */
final class AuditTexts {

    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss");

    private AuditTexts() {}

    static String table(List<Entry> entries, ZoneId zone) {
        Table table = new Table("TIME", "WHO", "FROM", "KIND", "OUTCOME", "PROJECT", "WHAT");
        for (Entry entry : entries) {
            table.row(TIME.format(Instant.ofEpochMilli(entry.atMillis()).atZone(zone)), orDash(entry.principal()),
                    orDash(entry.address()), entry.kind(), outcome(entry), orDash(entry.project()), what(entry));
        }
        return entries.isEmpty() ? "No entries." : table.toString();
    }

    static String csvHeader() {
        return Csv.of(List.of(List.of("time", "kind", "outcome", "count", "principal", "address", "action", "target", "resource",
                "project", "detail", "status", "code", "node", "id")));
    }

    static String csv(List<Entry> entries) {
        return Csv.of(entries.stream().map(entry -> Stream.<Object>of(Instant.ofEpochMilli(entry.atMillis()), entry.kind(),
                entry.outcome(), entry.count(), entry.principal(), entry.address(), entry.action(), entry.target(),
                entry.resource(), entry.project(), entry.detail(), entry.status(), entry.code(), entry.node(), entry.id())
                .map(cell -> Console.plain(cell.toString())).toList()).toList());
    }

    private static String outcome(Entry entry) {
        return entry.outcome() + (entry.outcome().equals("ok") || entry.status() == 0 ? "" : " " + entry.status());
    }

    private static String what(Entry entry) {
        String method = entry.action().replaceFirst(" .*", "");
        String path = entry.target().startsWith(Endpoint.BASE + "/") ? entry.target().substring(Endpoint.BASE.length())
                : entry.target();
        String request = (method + " " + path).strip();
        String detail = request.isEmpty() || entry.detail().isEmpty() ? entry.detail() : " (" + entry.detail() + ")";
        return (entry.count() > 1 ? entry.count() + " x " : "") + request + detail;
    }
}
