package io.lazuli.packing.dockerfile;

import io.lazuli.packing.PackingException;
import io.lazuli.packing.image.ImageException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Gives the patterns and the mode of one {@code COPY} or {@code ADD} the meaning that they have for BuildKit. */
final class CopyTranslator {

    /** The lines of a stage that must come before the step's own. */
    final List<String> earlierStage = new ArrayList<>();
    final List<String> notes = new ArrayList<>();

    private final BuildahTranslator translator;
    private final Instruction step;
    private final BuildahInputs inputs;

    CopyTranslator(BuildahTranslator translator, Instruction step, BuildahInputs inputs) {
        this.translator = translator;
        this.step = step;
        this.inputs = inputs;
    }

    /** Is empty if there is nothing to copy. */
    Optional<CopyStep> translate(CopyStep copy) throws PackingException, IOException {
        Optional<String> mode = symbolicMode();
        List<String> sources = new ArrayList<>();
        for (String source : copy.sources()) {
            if (matchesNothing(copy, source)) {
                notes.add("Line " + step.line() + ": " + ImageException.quote(source) + " matches nothing, and is skipped.");
            } else {
                sources.add(source);
            }
        }
        if (sources.isEmpty()) {
            return Optional.empty();
        }
        CopyStep rest = copy.withSources(sources);
        return Optional.of(mode.isPresent() ? throughStage(rest, mode.get()) : rest);
    }

    /** A look at the context saves a failed attempt. It leaves variables to buildah, because ONBUILD may have set them. */
    private boolean matchesNothing(CopyStep copy, String source) throws PackingException, IOException {
        boolean plain = source.chars().noneMatch(c -> "$'\"\\`".indexOf(c) >= 0);
        if (!plain && inputs.unmatched().isEmpty()) {
            return false;
        }
        Optional<SourcePattern> pattern = SourcePattern.of(copy.from(), translator.expand(step, source));
        return pattern.isPresent() && (inputs.unmatched().contains(pattern.get())
                || (plain && copy.from().isEmpty() && !source.contains("**") && !inputs.context().mayHave(pattern.get())));
    }

    private Optional<String> symbolicMode() throws PackingException {
        List<String> given = step.flagValues("--chmod");
        String mode = given.isEmpty() ? "" : translator.expand(step, given.getLast());
        if (mode.matches("[0-7]*")) {
            return Optional.empty();
        } else if (!ChmodStage.isSymbolic(mode)) {
            throw step.refusal(ImageException.quote(mode) + " is no mode; write --chmod as 755, +x or u=rwX,go=rX");
        }
        return Optional.of(mode);
    }

    /** The further stage has none of this one's variables and users. */
    private CopyStep throughStage(CopyStep copy, String mode) throws PackingException {
        List<String> flags = new ArrayList<>();
        for (String flag : step.flagsWithout("--link", "--from", "--chmod", "--chown")) {
            flags.add(translator.expand(step, flag));
        }
        List<String> sources = new ArrayList<>();
        for (String source : copy.sources()) {
            sources.add(translator.expand(step, source));
        }
        ChmodStage stage = new ChmodStage("line-" + step.line() + ".chmod", mode,
                new CopyStep(copy.keyword(), flags, copy.from(), sources, translator.expand(step, copy.destination()), true));
        earlierStage.addAll(stage.lines());
        return stage.result(step.flagValues("--chown").stream().map(owner -> "--chown=" + owner).toList(), copy);
    }
}
