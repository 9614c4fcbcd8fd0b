package io.lazuli.cli.database;

import io.lazuli.api.database.ReportApi;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.InputText;
import io.lazuli.cli.terminal.Keyboard;
import io.lazuli.kernel.config.TextEncoding;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code lazuli report save}. */
@Command(name = "save", description = {
    "Saves a SELECT as a report, or replaces the one of that name.", "In the SQL, :NAME stands for a parameter."})
final class SaveReport extends OneReport {

    private static final Pattern DECLARATION = Pattern.compile("([^:=]+):([^=]+?)(:optional)?(?:=(.*))?", Pattern.DOTALL);
    /** No character has more, in any encoding. */
    private static final int MAX_BYTES = 4 * ReportApi.MAX_SQL_CHARS;

    @Parameters(index = "2", arity = "0..1", paramLabel = "SQL", description = "The statement (default: standard input).")
    private String sql;

    @Option(names = "--file", paramLabel = "FILE", description = "Take the SQL from this file.")
    private Path file;

    @Option(names = "--param", paramLabel = "NAME:TYPE[=DEFAULT]", description = {
        "Declares a parameter; may be repeated. The types are text, integer, bigint, numeric, boolean, date, timestamp, "
                + "timestamptz, interval and uuid. NAME:TYPE:optional is NULL in a run that gives no value."})
    private List<String> parameters = List.of();

    @Option(names = "--description", paramLabel = "TEXT", description = "What it shows, for those who run it.")
    private String description = "";

    /** SQL may begin with a comment, which looks like an option. */
    @Spec
    void acceptComments(CommandSpec spec) {
        spec.parser().unmatchedOptionsArePositionalParams(true);
    }

    @Override
    protected void run() {
        List<ReportApi.ReportParameter> declared = parameters.stream().map(this::declared).toList();
        ReportApi.Save request =
                new ReportApi.Save(database(), name(), true, new ReportApi.Definition(sql(), declared, description));
        print(ask(ReportApi.SAVE, request), json,
                saved -> "Saved. This runs it: lazuli report run " + database() + " " + name());
    }

    private ReportApi.ReportParameter declared(String text) {
        Matcher parts = DECLARATION.matcher(text);
        if (!parts.matches()) {
            throw misuse("--param needs a name and a type, as in since:date=2030-01-31, not '" + text + "'");
        }
        return new ReportApi.ReportParameter(parts.group(1), parts.group(2), parts.group(4), parts.group(3) != null);
    }

    private String sql() {
        if (sql != null && sql.matches("--?\\w\\S*")) {
            throw misuse("Unknown option: '" + sql + "'");
        }
        if (sql != null && file != null) {
            throw misuse("give either the SQL or --file");
        }
        if (sql == null && file == null && Keyboard.find().isPresent()) {
            throw misuse("the SQL is missing; give it after the name, with --file, or in a pipe");
        }
        try {
            if (file == null) {
                return sql == null || sql.equals("-") ? read(System.in) : sql;
            }
            try (InputStream in = Files.newInputStream(file)) {
                return read(in);
            }
        } catch (IOException e) {
            throw new CliException("cannot read the SQL: " + (e instanceof NoSuchFileException ? "there is no file " : "")
                    + e.getMessage());
        }
    }

    private static String read(InputStream in) throws IOException {
        byte[] bytes = in.readNBytes(MAX_BYTES + 1);
        if (bytes.length > MAX_BYTES) {
            throw new IOException("a report has at most " + ReportApi.MAX_SQL_CHARS + " characters");
        }
        if (InputText.decode(bytes, TextEncoding.of(bytes)).isEmpty()) {
            throw new IOException("it is not text in UTF-8 or UTF-16");
        }
        return TextEncoding.decode(bytes);
    }
}
