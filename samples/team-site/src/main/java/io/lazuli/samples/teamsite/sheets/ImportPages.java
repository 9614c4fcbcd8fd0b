package io.lazuli.samples.teamsite.sheets;

import io.lazuli.samples.teamsite.base.Formats;
import io.lazuli.samples.teamsite.base.Refusal;
import io.lazuli.samples.teamsite.customers.Likeness;
import io.lazuli.samples.teamsite.lists.Cells;
import io.lazuli.samples.teamsite.lists.Lists;
import io.lazuli.samples.teamsite.lists.TeamList;
import io.lazuli.samples.teamsite.sites.Membership;
import io.lazuli.samples.teamsite.sites.Needs;
import io.lazuli.samples.teamsite.sites.Right;
import io.lazuli.samples.teamsite.sites.Site;
import io.lazuli.samples.teamsite.web.Downloads;
import io.lazuli.samples.teamsite.web.Post;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.springframework.boot.servlet.autoconfigure.MultipartProperties;
import org.springframework.http.ResponseEntity;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.multipart.MultipartFile;

/** The steps of an import: the upload, the preview, and the report. */
@Controller
@RequestMapping("/sites/{site}/imports")
@Needs(Right.EDIT)
public final class ImportPages {
    /** The largest file takes about a third of the heap. */
    private static final int MAX_AT_ONCE = 1;

    private final Turns turns = new Turns(MAX_AT_ONCE, "import");
    private final Lists lists;
    private final Cells cells;
    private final Uploads uploads;
    private final Imports imports;
    private final long maxBytes;

    public ImportPages(Lists lists, Cells cells, Uploads uploads, Imports imports, MultipartProperties multipart) {
        this.lists = lists;
        this.cells = cells;
        this.uploads = uploads;
        this.imports = imports;
        maxBytes = multipart.getMaxFileSize().toBytes();
    }

    /** For the forms that take a file. */
    public String limits() {
        return "A file can have " + Formats.bytes(maxBytes) + " and " + Formats.count(Sheet.MAX_ROWS) + " rows.";
    }

    @GetMapping("/new")
    public String choose(Membership member, @RequestParam long list, Model model) {
        model.addAttribute("list", lists.require(member.site(), list));
        return "sheets/upload";
    }

    /** @param list 0 for a new one */
    @PostMapping
    public ResponseEntity<?> upload(
            Membership member, Post post, @RequestParam MultipartFile file, @RequestParam(defaultValue = "0") long list) {
        return turns.take(() -> {
            byte[] content = file.getBytes();
            // What cannot be read is not kept.
            SheetFile.read(content, Options.NONE);
            return post.once(() -> url(member, uploads.add(member, list == 0 ? 0 : lists.require(member.site(), list).id(),
                    Objects.toString(file.getOriginalFilename(), ""), content)));
        });
    }

    @GetMapping("/{id}")
    public String show(Membership member, @PathVariable long id, @RequestParam Map<String, String> query, Model model) {
        Uploads.Upload upload = uploads.require(member, id);
        model.addAttribute("upload", upload).addAttribute("url", url(member, id))
                .addAttribute("list", upload.listId() == 0 ? null : lists.require(member.site(), upload.listId()));
        return upload.isDone() ? "sheets/report" : turns.take(() -> preview(member.site(), upload, new Options(query), model));
    }

    private String preview(Site site, Uploads.Upload upload, Options options, Model model) {
        Table table = imports.table(site, upload, options);
        Mapping mapping = imports.mapping(site, upload, table, options);
        TeamList list = mapping.list();
        List<String> notes = new ArrayList<>(table.notes());
        Preview.notes(table, mapping).forEach(notes::add);
        model.addAttribute("source", table.source()).addAttribute("headingLine", table.headingLine())
                .addAttribute("rowCount", table.rows().size()).addAttribute("options", options.form())
                .addAttribute("charsets", Stream.concat(SheetFile.CHARSETS.stream(), Stream.of(table.source().charset()))
                        .distinct().toList()).addAttribute("separators", Separator.values())
                .addAttribute("name", list.name()).addAttribute("columns", Preview.columns(table, mapping))
                .addAttribute("types", Mapping.NEW_TYPES).addAttribute("notes", notes)
                .addAttribute("handlings", Stream.of(Duplicates.values())
                        .filter(one -> one != Duplicates.KEEP || Likeness.knows(list)).toList())
                .addAttribute("handling", ImportPlanner.handling(list, options))
                .addAttribute("likeness", list.id() == 0 ? "the same title" : Likeness.description(list));
        try {
            mapping.check(table);
            Imports.Prepared prepared = imports.prepare(table, mapping, options);
            notes.addAll(prepared.notes());
            model.addAttribute("preview", Preview.of(table, mapping, prepared, cells));
        } catch (Refusal e) {
            // The page shows the settings, so that the person can mend them.
            model.addAttribute("problem", e.getMessage());
        }
        return "sheets/preview";
    }

    @PostMapping("/{id}")
    public ResponseEntity<?> run(Membership member, Post post, @PathVariable long id, @RequestParam Map<String, String> form) {
        return turns.take(() -> post.once(() -> {
            imports.run(member, id, new Options(form));
            return url(member, id);
        }));
    }

    @GetMapping("/{id}/left-out")
    public void leftOut(Membership member, @PathVariable long id, HttpServletResponse response) throws IOException {
        Uploads.Upload upload = uploads.require(member, id);
        if (!upload.isDone()) {
            throw Refusal.notFound();
        }
        byte[] content = turns.take(() -> uploads.content(upload));
        Downloads.begin(response, "Left out.csv", Exports.Format.CSV.contentType());
        response.getOutputStream().write(content);
    }

    @PostMapping("/{id}/delete")
    public ResponseEntity<?> cancel(Membership member, Post post, @PathVariable long id) {
        return post.once(() -> {
            long listId = uploads.require(member, id).listId();
            uploads.remove(member, id);
            return member.site().url() + "/lists/" + (listId == 0 ? "new" : listId);
        });
    }

    private static String url(Membership member, long id) {
        return member.site().url() + "/imports/" + id;
    }
}
