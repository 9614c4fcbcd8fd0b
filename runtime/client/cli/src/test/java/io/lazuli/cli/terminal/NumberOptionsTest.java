package io.lazuli.cli.terminal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Map;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

class NumberOptionsTest {

    @Option(names = "--count")
    private int count;

    @Option(names = "--timeout", converter = NumberOptions.Seconds.class)
    private Integer timeoutSeconds;

    @Option(names = "--interval", converter = NumberOptions.FractionalSeconds.class)
    private double intervalSeconds;

    @Test
    void ordinaryFormsGiveTheirValue() {
        parse("--count=1,000,000", "--timeout=2 min", "--interval=0,5");
        assertEquals(1_000_000, count);
        assertEquals(120, timeoutSeconds);
        assertEquals(0.5, intervalSeconds);
        parse("--count=-1", "--timeout=90", "--interval=250ms");
        assertEquals(-1, count);
        assertEquals(90, timeoutSeconds);
        assertEquals(0.25, intervalSeconds);
    }

    @Test
    void aRefusalNamesTheOptionAndTheCause() {
        Map.of("--count=1.000", "write 1000 or 1", "--count=1.5", "not a whole number", "--count=3000000000", "too large",
                "--timeout=500ms", "whole seconds").forEach((argument, cause) -> {
                    String message = assertThrows(ParameterException.class, () -> parse(argument)).getMessage();
                    assertTrue(message.contains(argument.split("=")[0]) && message.contains(cause), message);
                });
    }

    private void parse(String... arguments) {
        CommandLine line = new CommandLine(this);
        NumberOptions.addTo(line);
        line.parseArgs(arguments);
    }
}
