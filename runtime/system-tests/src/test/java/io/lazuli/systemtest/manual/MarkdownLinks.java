package io.lazuli.systemtest.manual;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.commonmark.ext.gfm.tables.TablesExtension;
import org.commonmark.ext.heading.anchor.IdGenerator;
import org.commonmark.node.AbstractVisitor;
import org.commonmark.node.Heading;
import org.commonmark.node.Image;
import org.commonmark.node.Link;
import org.commonmark.parser.Parser;
import org.commonmark.renderer.text.TextContentRenderer;

/** Checks the relative links and anchors of all Markdown files below a folder. It does not follow links to other sites. */
final class MarkdownLinks {

    private static final Parser PARSER = Parser.builder().extensions(List.of(TablesExtension.create())).build();
    /** Builds and running clouds write into these folders. */
    private static final Set<String> GENERATED = Set.of("target", "node_modules", "archives");

    private final Path root;
    private final Map<Path, LinkCollector> pages = new TreeMap<>();

    MarkdownLinks(Path root) throws IOException {
        this.root = root.toRealPath();
        read(this.root);
    }

    boolean hasPage(String path) {
        return pages.containsKey(root.resolve(path));
    }

    /** Returns each broken link as {@code PAGE: DESTINATION}. A link that leaves the root is broken. */
    List<String> broken() {
        List<String> broken = new ArrayList<>();
        pages.forEach((page, found) -> found.destinations.stream().filter(link -> !resolves(page, URI.create(link)))
                .forEach(link -> broken.add(root.relativize(page) + ": " + link)));
        return broken;
    }

    private boolean resolves(Path page, URI link) {
        if (link.isAbsolute()) {
            return true;
        }
        Path target = link.getPath().isEmpty() ? page : page.resolveSibling(link.getPath()).normalize();
        if (link.getFragment() == null) {
            return target.startsWith(root) && Files.exists(target);
        }
        LinkCollector linked = pages.get(Files.isDirectory(target) ? target.resolve("README.md") : target);
        return linked != null && linked.anchors.contains(link.getFragment());
    }

    private void read(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            for (Path file : files.toList()) {
                String name = file.getFileName().toString();
                if (name.endsWith(".md")) {
                    LinkCollector found = new LinkCollector();
                    PARSER.parse(Files.readString(file)).accept(found);
                    pages.put(file, found);
                } else if (Files.isDirectory(file, LinkOption.NOFOLLOW_LINKS)
                        && !name.startsWith(".") && !GENERATED.contains(name)) {
                    read(file);
                }
            }
        }
    }

    private static final class LinkCollector extends AbstractVisitor {

        private final List<String> destinations = new ArrayList<>();
        private final Set<String> anchors = new HashSet<>();
        private final IdGenerator ids = IdGenerator.builder().build();

        @Override
        public void visit(Heading heading) {
            anchors.add(ids.generateId(TextContentRenderer.builder().build().render(heading).strip()));
            visitChildren(heading);
        }

        @Override
        public void visit(Link link) {
            destinations.add(link.getDestination());
            visitChildren(link);
        }

        @Override
        public void visit(Image image) {
            destinations.add(image.getDestination());
        }
    }
}
