package io.lazuli.cli.database;

import io.lazuli.api.database.QueryApi;
import io.lazuli.api.database.QueryApi.Format;
import io.lazuli.api.database.ReportApi;
import io.lazuli.cli.admin.Reply;
import io.lazuli.cli.terminal.CliException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.postgresql.core.Oid;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code lazuli report run}. */
@Command(name = "run", description = {
    "Runs a report, and prints a table, JSON, CSV or xlsx.",
    "A result that was cut off has a warning. For CSV and xlsx, which cannot show that, the status is then 1."})
final class RunReport extends OneReport {

    @Option(names = "--param", paramLabel = "NAME=VALUE", description = VALUE_HELP)
    private Map<String, String> values = new LinkedHashMap<>();

    @Option(names = "--csv", description = "Give CSV in UTF-8. A text that a spreadsheet would run gets an apostrophe.")
    private boolean csv;

    @Option(names = "--xlsx", description = "Give a workbook for Excel.")
    private boolean xlsx;

    @Option(names = "--output", paramLabel = "FILE", description = "Write to this file. Its ending may stand for the format.")
    private Path output;

    @Option(names = "--max-rows", paramLabel = "N", description = "Of a table or of JSON (default: 1000).")
    private Integer maxRows;

    @Override
    protected void run() {
        boolean toFile = csv || xlsx || output != null;
        if (Stream.of(csv, xlsx, json).filter(given -> given).count() > 1 || toFile && (json || maxRows != null)) {
            throw misuse("give one of --csv, --xlsx and --json; --output is for the first two, and --max-rows is not");
        }
        if (toFile) {
            download(xlsx || !csv && output.toString().toLowerCase(Locale.ROOT).endsWith(".xlsx") ? Format.XLSX : Format.CSV);
            return;
        }
        Reply<QueryApi.Result> result =
                ask(ReportApi.RUN, new ReportApi.Run(database(), name(), maxRows, new ReportApi.Values(values)));
        print(result, json, RunReport::table);
        warn(Stream.ofNullable(result.value().cutOff()).map(QueryApi.CutOff::message).toList());
    }

    private static String table(QueryApi.Result result) {
        List<RowFormat.Column> columns = result.columns().stream().map(column -> new RowFormat.Column(
                column.name(), column.kind().equals(QueryApi.Column.NUMBER) ? Oid.NUMERIC : Oid.TEXT)).toList();
        TableRows table = new TableRows();
        return table.rows(columns, result.rows(), true)
                + table.end(result.rows().size()).strip().replace(")", result.cutOff() == null ? ")" : ", cut off)");
    }

    /** The output gets nothing until all has arrived. */
    private void download(Format format) {
        if (format == Format.XLSX && output == null && console().isTerminal()) {
            throw misuse("a terminal cannot show xlsx; add --output FILE");
        }
        ReportApi.RunToFile request = new ReportApi.RunToFile(database(), name(), format, new ReportApi.Values(values));
        try {
            Path spool = Files.createTempFile("lazuli-report", null);
            try {
                String cutOff = patientAdmin().download(ReportApi.DOWNLOAD, request, spool);
                deliver(spool);
                if (!cutOff.isEmpty()) {
                    throw new CliException("what was written is not complete. " + cutOff);
                }
            } finally {
                Files.delete(spool);
            }
        } catch (IOException e) {
            throw new CliException("cannot write " + Objects.toString(output, "the result") + ": "
                    + (e instanceof NoSuchFileException ? "its directory is missing" : e.toString()));
        }
    }

    private void deliver(Path spool) throws IOException {
        try (InputStream in = Files.newInputStream(spool)) {
            if (output == null) {
                console().printBytes(in);
                return;
            }
            try (OutputStream out = Files.newOutputStream(output)) {
                in.transferTo(out);
            }
        }
    }
}
