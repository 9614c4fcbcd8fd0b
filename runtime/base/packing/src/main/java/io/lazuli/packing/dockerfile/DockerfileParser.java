package io.lazuli.packing.dockerfile;

import io.lazuli.packing.PackingException;
import io.lazuli.packing.image.ImageException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Splits the text of a Dockerfile into instructions. */
final class DockerfileParser {

    private static final Set<String> KEYWORDS = Set.of("ADD", "ARG", "CMD", "COPY", "ENTRYPOINT", "ENV", "EXPOSE", "FROM",
            "HEALTHCHECK", "LABEL", "MAINTAINER", "ONBUILD", "RUN", "SHELL", "STOPSIGNAL", "USER", "VOLUME", "WORKDIR");
    private static final Set<String> WITH_DOCUMENTS = Set.of("ADD", "COPY", "RUN");
    private static final Pattern DIRECTIVE = Pattern.compile("(?i)#\\s*+(syntax|escape|check)\\s*+=\\s*+(.+)");
    private static final Pattern STANDARD_SYNTAX = Pattern.compile("(?:^|/)docker/dockerfile(?:-upstream)?(?:[:@]|$)");
    private static final Pattern MARKER = Pattern.compile("[0-9]*+<<(-?+)([^<]*+)");
    /** Each mount may grow by the working directory. */
    private static final int MAX_FLAGS = 256;

    private final List<String> lines;
    private int next;
    private char escape = '\\';

    DockerfileParser(String text) throws PackingException {
        if (text.indexOf(0) >= 0) {
            throw new PackingException("it is no text in UTF-8; save it in that encoding");
        }
        lines = text.replaceFirst("^\\uFEFF", "").lines().toList();
        for (String line : lines) {
            Matcher directive = DIRECTIVE.matcher(line.strip());
            if (!directive.matches()) {
                break;
            }
            obey(directive.group(1).toLowerCase(Locale.ROOT), directive.group(2));
        }
    }

    private void obey(String directive, String value) throws PackingException {
        if (directive.equals("syntax") && !STANDARD_SYNTAX.matcher(value).find()) {
            throw new PackingException("only Docker knows the syntax " + ImageException.quote(value)
                    + "; remove that line, or build the image elsewhere and deploy it with --image");
        } else if (directive.equals("escape")) {
            if (!List.of("\\", "`").contains(value)) {
                throw new PackingException("the directive 'escape' takes \\ or `");
            }
            escape = value.charAt(0);
        }
    }

    char escape() {
        return escape;
    }

    List<Instruction> instructions() throws PackingException {
        List<Instruction> instructions = new ArrayList<>();
        while (skipComments()) {
            instructions.add(instruction(next + 1, joinLines()));
        }
        return instructions;
    }

    /** Returns whether a line is left. */
    private boolean skipComments() {
        while (next < lines.size() && (lines.get(next).isBlank() || lines.get(next).strip().startsWith("#"))) {
            next++;
        }
        return next < lines.size();
    }

    private String joinLines() {
        StringBuilder joined = new StringBuilder();
        boolean continues = true;
        while (continues && skipComments()) {
            String line = lines.get(next++).stripTrailing();
            continues = line.charAt(line.length() - 1) == escape;
            joined.append(line, 0, line.length() - (continues ? 1 : 0));
        }
        return joined.toString().strip();
    }

    private Instruction instruction(int line, String text) throws PackingException {
        List<String> words = DockerfileWords.split(text, escape);
        String first = words.isEmpty() ? "" : words.getFirst();
        String keyword = first.toUpperCase(Locale.ROOT);
        if (!KEYWORDS.contains(keyword)) {
            throw new PackingException("line " + line + ": " + ImageException.quote(first) + " is no instruction");
        }
        List<String> flags = words.stream().skip(1).takeWhile(word -> word.startsWith("--")).toList();
        if (flags.size() > MAX_FLAGS) {
            throw new PackingException("line " + line + ": it has more than " + MAX_FLAGS + " flags");
        }
        int end = first.length();
        for (String flag : flags) {
            end = text.indexOf(flag, end) + flag.length();
        }
        Instruction plain = new Instruction(line, keyword, flags, text.substring(end).strip(), List.of());
        if (plain.arguments().isEmpty() && !List.of("CMD", "ENTRYPOINT").contains(keyword)) {
            throw plain.refusal(keyword + " needs an argument");
        }
        return WITH_DOCUMENTS.contains(keyword) && plain.execForm().isEmpty()
                ? new Instruction(line, keyword, flags, plain.arguments(), documents(plain, words)) : plain;
    }

    private List<Instruction.HereDocument> documents(Instruction of, List<String> words) throws PackingException {
        List<Instruction.HereDocument> documents = new ArrayList<>();
        for (int i = 0; i < words.size(); i++) {
            // A blank may follow the arrows, but "1 << 20" is a shift.
            boolean spaced = words.get(i).matches("<<-?") && i + 1 < words.size()
                    && words.get(i + 1).matches("[\"']?[A-Z_][A-Z_0-9]*[\"']?");
            Matcher marker = MARKER.matcher(words.get(i) + (spaced ? " " + words.get(i + 1) : ""));
            if (marker.matches() && !marker.group(2).isEmpty()) {
                String name = marker.group(2).strip().replaceAll("[\"'\\\\]", "");
                documents.add(new Instruction.HereDocument(marker.group(), name, content(of, name, !marker.group(1).isEmpty())));
            }
        }
        return documents;
    }

    private String content(Instruction of, String name, boolean stripsTabs) throws PackingException {
        StringBuilder content = new StringBuilder();
        while (next < lines.size()) {
            String line = stripsTabs ? lines.get(next++).replaceFirst("^\t+", "") : lines.get(next++);
            if (line.equals(name)) {
                return content.toString();
            }
            content.append(line).append('\n');
        }
        throw of.refusal("no line " + ImageException.quote(name) + " ends the here-document");
    }
}
