package io.lazuli.systemtest.api;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * One request of a golden file with what follows from it. Exchanges are set apart by empty lines, and their lines are:
 *
 * <pre>
 * &gt; the request line, then headers; the token is sent unless an Authorization header is given, and an empty one is not sent
 * &gt;&gt; the body; {x*9} is nine times x, {package} is a valid package and {digest} its digest
 * = a call that the routes have made of their service
 * &lt; the status, then the headers that differ from those of a usual JSON answer; "no NAME" if one of those is missing
 * &lt;&lt; the body of the answer
 * </pre>
 */
record Exchange(String text) {

    static List<Exchange> readAll(Path file) throws IOException {
        return Stream.of(Files.readString(file).strip().split("\n\n")).map(Exchange::new).toList();
    }

    List<String> lines(String mark) {
        return text.lines().filter(line -> line.startsWith(mark + " ")).map(line -> line.substring(mark.length() + 1)).toList();
    }

    String method() {
        return lines(">").getFirst().split(" ")[0];
    }

    String uri() {
        return lines(">").getFirst().split(" ")[1];
    }

    int status() {
        return Integer.parseInt(lines("<").getFirst());
    }

    /** Its comments and its request. */
    Stream<String> given() {
        return text.lines().filter(line -> line.startsWith(">") || line.startsWith("#"));
    }
}
