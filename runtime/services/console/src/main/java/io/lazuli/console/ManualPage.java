package io.lazuli.console;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.commonmark.Extension;
import org.commonmark.ext.gfm.tables.TableCell;
import org.commonmark.ext.gfm.tables.TablesExtension;
import org.commonmark.ext.heading.anchor.IdGenerator;
import org.commonmark.node.AbstractVisitor;
import org.commonmark.node.Block;
import org.commonmark.node.Code;
import org.commonmark.node.FencedCodeBlock;
import org.commonmark.node.Heading;
import org.commonmark.node.HtmlBlock;
import org.commonmark.node.HtmlInline;
import org.commonmark.node.Image;
import org.commonmark.node.IndentedCodeBlock;
import org.commonmark.node.Link;
import org.commonmark.node.Node;
import org.commonmark.node.SoftLineBreak;
import org.commonmark.node.Text;
import org.commonmark.parser.Parser;
import org.commonmark.renderer.html.HtmlRenderer;

/**
 * One page of the manual, rendered from Markdown.
 *
 * @param html all below the title; HTML in the Markdown stays text, and comments are left out
 * @param sections the plain text, for the search; the first is what stands before any heading, and has no id
 */
record ManualPage(String title, String html, List<Section> sections) {

    private static final List<Extension> EXTENSIONS = List.of(TablesExtension.create());
    private static final Parser PARSER = Parser.builder().extensions(EXTENSIONS).build();

    /** @param id as in links to the Markdown file, and the heading's {@code data-section} */
    record Section(String id, String title, String text) {}

    /** @param links gives the address for a link's destination; without one, only the link's text stays */
    static ManualPage render(String markdown, Function<String, Optional<String>> links) {
        Node document = PARSER.parse(markdown);
        document.accept(new Rewriter(links));
        IdGenerator generator = IdGenerator.builder().build();
        String title = "";
        if (document.getFirstChild() instanceof Heading first && first.getLevel() == 1) {
            title = text(first);
            first.unlink();
        }
        Map<Node, String> ids = new IdentityHashMap<>();
        List<Section> sections = new ArrayList<>(List.of(new Section("", title, "")));
        for (Node block = document.getFirstChild(); block != null; block = block.getNext()) {
            if (block instanceof Heading) {
                ids.put(block, generator.generateId(text(block)));
                sections.add(new Section(ids.get(block), text(block), ""));
            } else {
                Section last = sections.removeLast();
                sections.add(new Section(last.id(), last.title(), (last.text() + " " + text(block)).strip()));
            }
        }
        HtmlRenderer renderer = HtmlRenderer.builder().extensions(EXTENSIONS).escapeHtml(true).sanitizeUrls(true)
                .attributeProviderFactory(context -> (node, tag, attributes) -> {
                    if (ids.containsKey(node)) {
                        attributes.put("data-section", ids.get(node));
                    }
                }).build();
        return new ManualPage(title, renderer.render(document), List.copyOf(sections));
    }

    private static String text(Node node) {
        return words(node).replaceAll("\\s+", " ").strip();
    }

    private static String words(Node node) {
        StringBuilder words = new StringBuilder(switch (node) {
            case Text text -> text.getLiteral();
            case Code code -> code.getLiteral();
            case HtmlInline html -> html.getLiteral();
            case FencedCodeBlock code -> code.getLiteral();
            case IndentedCodeBlock code -> code.getLiteral();
            default -> node instanceof Block || node instanceof TableCell || node instanceof SoftLineBreak ? " " : "";
        });
        for (Node child = node.getFirstChild(); child != null; child = child.getNext()) {
            words.append(words(child));
        }
        return words.toString();
    }

    private static final class Rewriter extends AbstractVisitor {

        private final Function<String, Optional<String>> links;

        Rewriter(Function<String, Optional<String>> links) {
            this.links = links;
        }

        @Override
        public void visit(Link link) {
            links.apply(link.getDestination()).ifPresentOrElse(link::setDestination, () -> {
                while (link.getFirstChild() != null) {
                    link.insertBefore(link.getFirstChild());
                }
                link.unlink();
            });
        }

        @Override
        public void visit(Image image) {
            links.apply(image.getDestination()).ifPresentOrElse(image::setDestination, image::unlink);
        }

        @Override
        public void visit(HtmlBlock block) {
            if (block.getLiteral().startsWith("<!--")) {
                block.unlink();
            }
        }
    }
}
