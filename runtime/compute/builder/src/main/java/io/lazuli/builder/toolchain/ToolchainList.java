package io.lazuli.builder.toolchain;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.lazuli.api.ApiException;
import io.lazuli.api.ApiJson;
import io.lazuli.api.build.ToolchainApi.InImage;
import io.lazuli.packing.image.ImageException;
import io.lazuli.packing.image.ImageReference;
import io.lazuli.packing.recipe.Language;
import io.lazuli.packing.recipe.ToolchainNeed;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The owner's toolchain images. The names of the components are stored. Pure.
 *
 * @param images by language, the highest version first
 * @param official whether official images build what neither these nor a node can
 */
public record ToolchainList(List<InImage> images, @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean official) {

    static final String DOCUMENT = "toolchains";

    private static final int MAX_IMAGES = 100;
    private static final Pattern VERSION = Pattern.compile("(0|[1-9][0-9]{0,5})(\\.(0|[1-9][0-9]{0,5})){0,2}");

    public ToolchainList {
        images = images.stream().sorted(Comparator.comparing(InImage::language)
                .thenComparing((one, other) -> Arrays.compare(numbers(other), numbers(one)))).toList();
    }

    public ToolchainList(List<InImage> images) {
        this(images, false);
    }

    private static int[] numbers(InImage entry) {
        return Stream.of(entry.version().split("\\.")).mapToInt(Integer::parseInt).toArray();
    }

    static ToolchainList read(Optional<String> document) {
        return document.map(text -> ApiJson.read(text, ToolchainList.class)).orElse(new ToolchainList(List.of()));
    }

    String document() {
        return new String(ApiJson.write(this), StandardCharsets.UTF_8);
    }

    /** The image with the highest version that may fit all needs of the first language. */
    public Optional<String> choose(List<ToolchainNeed> needs) {
        if (needs.isEmpty()) {
            return Optional.empty();
        }
        Language language = needs.getFirst().language();
        List<ToolchainNeed> deciding = needs.stream().filter(need -> need.language() == language).toList();
        return of(language).filter(entry -> deciding.stream().allMatch(need -> need.mayAccept(entry.version())))
                .map(InImage::image).findFirst();
    }

    /** Those for which there is an image. */
    public List<String> versions(Language language) {
        return of(language).map(InImage::version).toList();
    }

    private Stream<InImage> of(Language language) {
        return images.stream().filter(entry -> entry.language().equals(language.word()));
    }

    /** Checks the entry, and puts it in the place of one with its language and version. */
    ToolchainList with(InImage entry) {
        List<InImage> others = without(entry.language(), entry.version()).images;
        if (others.size() >= MAX_IMAGES) {
            throw ApiException.invalid("at most " + MAX_IMAGES + " toolchains can be listed; remove one first");
        }
        try {
            ImageReference.parse(Objects.toString(entry.image(), ""));
        } catch (ImageException e) {
            throw ApiException.invalid(e.getMessage());
        }
        return new ToolchainList(Stream.concat(others.stream(), Stream.of(entry)).toList(), official);
    }

    ToolchainList without(String language, String version) {
        List<String> languages = Language.all().stream().map(Language::word).toList();
        if (!languages.contains(language)) {
            throw ApiException.invalid("the language must be one of " + String.join(", ", languages));
        }
        if (!VERSION.matcher(version).matches()) {
            throw ApiException.invalid("the version must be one to three numbers, such as 22 or 3.12");
        }
        return new ToolchainList(images.stream()
                .filter(entry -> !entry.language().equals(language) || !entry.version().equals(version)).toList(), official);
    }

    ToolchainList withOfficial(boolean allowed) {
        return new ToolchainList(images, allowed);
    }

    /** The entries of the other list go first. Official images are allowed if either allows them. */
    ToolchainList withAll(ToolchainList other) {
        ToolchainList all = withOfficial(official || other.official);
        for (InImage entry : other.images) {
            all = all.with(entry);
        }
        return all;
    }
}
