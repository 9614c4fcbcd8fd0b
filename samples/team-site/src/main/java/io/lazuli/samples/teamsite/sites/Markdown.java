package io.lazuli.samples.teamsite.sites;

import io.lazuli.samples.teamsite.base.Refusal;
import java.util.List;
import java.util.regex.Pattern;
import org.commonmark.Extension;
import org.commonmark.ext.autolink.AutolinkExtension;
import org.commonmark.ext.gfm.tables.TablesExtension;
import org.commonmark.node.AbstractVisitor;
import org.commonmark.node.Image;
import org.commonmark.node.Link;
import org.commonmark.node.Node;
import org.commonmark.parser.Parser;
import org.commonmark.renderer.html.DefaultUrlSanitizer;
import org.commonmark.renderer.html.HtmlRenderer;

/** Turns a start page into HTML. HTML in it stays text, and a picture of another host becomes a link. */
final class Markdown {

    /** Rendering is recursive. */
    private static final int MAX_DEPTH = 100;
    private static final Pattern OWN_PATH = Pattern.compile("/sites/[\\w/-]+(\\?[\\w=&]*)?");
    private static final List<Extension> EXTENSIONS = List.of(TablesExtension.create(), AutolinkExtension.create());
    private static final Parser PARSER = Parser.builder().extensions(EXTENSIONS).build();
    private static final HtmlRenderer RENDERER = HtmlRenderer.builder().extensions(EXTENSIONS).escapeHtml(true).sanitizeUrls(true)
            .urlSanitizer(new DefaultUrlSanitizer(List.of("http", "https", "mailto", "tel"))).build();

    private Markdown() {}

    /** @throws Refusal if it is nested too deeply */
    static String toHtml(String markdown) {
        Node document;
        try {
            document = PARSER.parse(markdown);
        } catch (StackOverflowError e) {
            throw tooDeep();
        }
        document.accept(new Guard());
        return RENDERER.render(document);
    }

    private static Refusal tooDeep() {
        return Refusal.invalid("Lists, quotations and emphasis can be nested " + MAX_DEPTH + " levels deep.");
    }

    private static final class Guard extends AbstractVisitor {

        private int depth;

        @Override
        protected void visitChildren(Node parent) {
            if (++depth > MAX_DEPTH) {
                throw tooDeep();
            }
            super.visitChildren(parent);
            depth--;
        }

        @Override
        public void visit(Image image) {
            visitChildren(image);
            if (!OWN_PATH.matcher(image.getDestination()).matches()) {
                Link link = new Link(image.getDestination(), image.getTitle());
                while (image.getFirstChild() != null) {
                    link.appendChild(image.getFirstChild());
                }
                image.insertBefore(link);
                image.unlink();
            }
        }
    }
}
