package io.lazuli.samples.teamsite.previews;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.common.PDRectangle;
import org.apache.pdfbox.rendering.ImageType;
import org.apache.pdfbox.rendering.PDFRenderer;
import org.apache.pdfbox.text.PDFTextStripper;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The text of a PDF, and a picture of its first page. */
final class Pdfs {

    static final int MAX_PAGES = 500;

    private static final Logger LOG = LoggerFactory.getLogger(Pdfs.class);
    private static final int PAGE_PIXELS = 1_200;

    private Pdfs() {}

    static Reading read(Path file) throws IOException {
        try (PDDocument pdf = Loader.loadPDF(file.toFile())) {
            PDFTextStripper stripper = new PDFTextStripper();
            stripper.setEndPage(MAX_PAGES);
            Reading text = Reading.of(stripper.getText(pdf));
            Reading noted = text.text().isBlank() ? text.noting("It has no text to search, as is usual for a scan.")
                    : text.note().isEmpty() && pdf.getNumberOfPages() > MAX_PAGES
                            ? text.noting("Only its first " + MAX_PAGES + " pages are searchable.") : text;
            return firstPage(pdf).map(noted::with).orElse(noted);
        }
    }

    /** The text is of use also without it. */
    private static Optional<byte[]> firstPage(PDDocument pdf) {
        try {
            PDRectangle box = pdf.getPage(0).getCropBox();
            PDFRenderer renderer = new PDFRenderer(pdf);
            renderer.setSubsamplingAllowed(true);
            return Optional.of(Pictures.jpeg(
                    renderer.renderImage(0, PAGE_PIXELS / Math.max(box.getWidth(), box.getHeight()), ImageType.RGB)));
        } catch (IOException | RuntimeException | LinkageError e) {
            LOG.warn("The first page of a PDF cannot be drawn: {}", e.toString());
            return Optional.empty();
        }
    }
}
