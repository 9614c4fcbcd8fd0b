package io.lazuli.cli;

import java.util.ArrayList;
import java.util.List;

/**
 * One command, what it exchanged with a cloud, and what it printed. In a file, a blank line ends it, and the first word of a line
 * says what the line is:
 *
 * <pre>
 * $ the command line         &gt;  request     &lt;  status of the answer    1 standard output
 * # a comment                &gt;: its header  &lt;: its header              2 standard error
 * = the exit status          &gt;| its body    &lt;| its body                ~ progress
 * </pre>
 *
 * <p>{@code {url}} stands for the cloud's address, and {@code {dir}} for a directory with the files that the commands name.
 * In answers, {@code {now}} and {@code {today}} stand for the time of the test.
 *
 * @param output the lines of both streams and the exit status, each with its first word
 */
record Transcript(List<String> comments, String command, List<Exchange> exchanges, List<String> output) {

    /** The lines of a request and of its answer, each with its first word. */
    record Exchange(List<String> request, List<String> answer) {}

    static List<Transcript> parseAll(String file) {
        return List.of(file.split("\n\n")).stream().map(Transcript::parse).toList();
    }

    private static Transcript parse(String text) {
        List<String> comments = new ArrayList<>();
        String command = "";
        List<Exchange> exchanges = new ArrayList<>();
        List<String> output = new ArrayList<>();
        for (String line : text.split("\n")) {
            if (line.startsWith("> ")) {
                exchanges.add(new Exchange(new ArrayList<>(), new ArrayList<>()));
            }
            switch (line.charAt(0)) {
                case '#' -> comments.add(line);
                case '$' -> command = line.substring(2);
                case '>' -> exchanges.getLast().request().add(line);
                case '<' -> exchanges.getLast().answer().add(line);
                default -> output.add(line);
            }
        }
        return new Transcript(comments, command, exchanges, output);
    }

    /** The lines that begin with that word, without it. */
    static List<String> after(String word, List<String> lines) {
        return lines.stream().filter(line -> line.startsWith(word + " ")).map(line -> line.substring(word.length() + 1)).toList();
    }

    String text() {
        List<String> lines = new ArrayList<>(comments);
        lines.add("$ " + command);
        for (Exchange exchange : exchanges) {
            lines.addAll(exchange.request());
            lines.addAll(exchange.answer());
        }
        lines.addAll(output);
        return String.join("\n", lines) + "\n";
    }
}
