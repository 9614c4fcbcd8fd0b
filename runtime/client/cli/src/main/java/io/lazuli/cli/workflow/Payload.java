package io.lazuli.cli.workflow;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import io.lazuli.api.workflow.WorkflowApi;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.InputText;
import io.lazuli.kernel.config.TextEncoding;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import picocli.CommandLine.Option;

/** The input of a workflow or of a signal: from an argument, a file or standard input. */
final class Payload {

    static final String DESCRIPTION = "The payload in JSON, or - to read it from standard input (default: none).";

    /** UTF-32 with its mark needs so many for the largest payload. */
    private static final int MAX_READ_BYTES = 4 * (WorkflowApi.MAX_PAYLOAD_BYTES + 1);
    private static final String BYTE_ORDER_MARK = Character.toString(0xFEFF);

    @Option(names = {"-f", "--file"}, paramLabel = "FILE", description = "Read the payload from this file.")
    private Path file;

    @Option(names = "--raw", description = "Send the payload even if it is no JSON.")
    private boolean raw;

    /**
     * In UTF-8; empty for none.
     *
     * @param argument null if none is given
     */
    byte[] bytes(String argument) {
        if (argument != null && file != null) {
            throw new CliException("give the payload as an argument or with --file, not both");
        }
        if (argument == null && file == null) {
            return new byte[0];
        }
        String given = file != null || argument.equals("-") ? read() : argument;
        byte[] bytes = (raw ? given : given.strip()).getBytes(StandardCharsets.UTF_8);
        if (bytes.length > WorkflowApi.MAX_PAYLOAD_BYTES) {
            throw tooLarge();
        }
        if (!raw) {
            requireJson(given);
        }
        return bytes;
    }

    private String read() {
        String source = file == null ? "standard input" : file.toString();
        try (InputStream input = file == null ? System.in : Files.newInputStream(file)) {
            byte[] bytes = input.readNBytes(MAX_READ_BYTES + 1);
            if (bytes.length > MAX_READ_BYTES) {
                throw tooLarge();
            }
            Charset charset = TextEncoding.of(bytes);
            String text = InputText.decode(bytes, charset)
                    .orElseThrow(() -> new CliException(source + " is not valid " + charset + "; convert it"));
            return text.startsWith(BYTE_ORDER_MARK) ? text.substring(1) : text;
        } catch (NoSuchFileException | AccessDeniedException e) {
            throw new CliException(source + " does not exist or cannot be read");
        } catch (IOException e) {
            throw new CliException("cannot read " + source + ": " + e.getMessage());
        }
    }

    /** A worker would fail on anything else, and much later. */
    private static void requireJson(String text) {
        String advice = "; a text needs quotes, as in '\"yes\"', and --raw sends anything";
        try (JsonParser parser = new JsonFactory().createParser(text)) {
            if (parser.nextToken() == null) {
                throw new CliException("the payload is empty; leave it out to send none");
            }
            if (parser.skipChildren().nextToken() != null) {
                throw new CliException("the payload has more than one JSON value" + advice);
            }
        } catch (IOException e) {
            String where = e instanceof JsonProcessingException wrong && wrong.getLocation() != null
                    ? " at line " + wrong.getLocation().getLineNr() + ", column " + wrong.getLocation().getColumnNr() : "";
            throw new CliException("the payload is no JSON" + where + advice);
        }
    }

    private static CliException tooLarge() {
        return new CliException("the payload is too large: at most " + WorkflowApi.MAX_PAYLOAD_BYTES + " bytes are allowed");
    }
}
