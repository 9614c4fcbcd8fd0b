package io.lazuli.packing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.packing.recipe.Companion;
import io.lazuli.packing.recipe.Language;
import io.lazuli.packing.recipe.OfficialImages;
import io.lazuli.packing.recipe.ToolchainNeed;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OfficialImagesTest {

    private static final OfficialImages PLAIN = OfficialImages.of(path -> false);

    private static ToolchainNeed need(String language, String range) {
        return new ToolchainNeed(Language.named(language).orElseThrow(), range, List.of(), range);
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            node,   *,                       node:26
            node,   >=22.9,                  node:26
            node,   ^20.19 || ^22.12,        node:22
            node,   22.x,                    node:22
            node,   ~22.4.1,                 node:22.4
            node,   22.4.1,                  node:22.4.1
            node,   23,                      node:23
            node,   >=40.2,                  node:40
            node,   22; 24,
            python, >=3.9 <3.13,             python:3.12
            python, 3.10,                    python:3.10
            python, 3.19,                    python:3.19
            python, ^4,                      python:4
            java,   >=17,                    gradle:jdk21
            java,   >=8; <=15,               gradle:jdk11
            java,   >=29,                    gradle:jdk29
            dotnet, 8.0,                     mcr.microsoft.com/dotnet/sdk:8.0
            dotnet, 8.0; 8.0.204 - 8.0.299,  mcr.microsoft.com/dotnet/sdk:8.0.204
            ruby,   3.3.5; ^3.1,             ruby:3.3.5
            go,     >=1.24.0,                golang:1
            go,     >=1.21; 1.22,            golang:1.22
            php,    >=8.2,                   php:8.4-apache
            rust,   >=1.56; 1.85.0,          rust:1.85.0
            """)
    void aNamedVersionGivesItsTagAndAnOpenRangeAStableOne(String language, String ranges, String image) {
        List<ToolchainNeed> needs = Stream.of(ranges.split("; ")).map(range -> need(language, range)).toList();

        assertEquals(Optional.ofNullable(image), PLAIN.choose(needs));
    }

    @Test
    void eachLanguageHasAnImage() {
        Language.all().forEach(one -> assertTrue(PLAIN.choose(List.of(ToolchainNeed.any(one))).isPresent(), one::word));
        assertEquals(Optional.empty(), PLAIN.choose(List.of()));
    }

    @Test
    void theFilesOfTheSourceDecideOnMavenAndComposer() {
        OfficialImages withFiles = OfficialImages.of(path -> true);

        assertEquals(Optional.of("maven:3-eclipse-temurin-25"), withFiles.choose(List.of(need("java", ">=22"))));
        assertEquals(List.of(new Companion("composer", "composer:2")), withFiles.companionsBeside(need("php", "*").language()));
        assertEquals(List.of(), PLAIN.companionsBeside(need("php", "*").language()));
    }

    @Test
    void aSecondLanguageMustHaveACompanion() {
        List<ToolchainNeed> needs = List.of(need("ruby", "3.3"), need("node", "20"));

        assertEquals(Optional.of("ruby:3.3"), PLAIN.choose(needs));
        assertEquals(Optional.of(new Companion("node", "node:20")), PLAIN.companionFor(Language.NODE, needs));
        assertEquals(Optional.empty(), PLAIN.choose(List.of(need("ruby", "3.3"), need("python", "*"))));
    }
}
