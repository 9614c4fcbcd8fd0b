package io.lazuli.samples.teamsite.lists;

import io.lazuli.samples.teamsite.base.Chore;
import io.lazuli.samples.teamsite.base.Db;
import io.lazuli.samples.teamsite.items.Items;
import io.lazuli.samples.teamsite.sites.Sites;
import java.time.Duration;
import java.util.List;
import org.springframework.stereotype.Service;

/** Renews what the search knows of a list's rows, in small transactions: after a rename, a removed column or an erased row. */
@Service
public final class Reindexing implements Chore {

    private static final Duration INTERVAL = Duration.ofSeconds(2);
    private static final int BATCH_SIZE = 200;

    record Stale(long id, long siteId, long listId, long afterId) {}

    private final Db db;
    private final Sites sites;
    private final Lists lists;
    private final Cells cells;
    private final Items items;

    public Reindexing(Db db, Sites sites, Lists lists, Cells cells, Items items) {
        this.db = db;
        this.sites = sites;
        this.lists = lists;
        this.cells = cells;
        this.items = items;
    }

    @Override
    public Duration interval() {
        return INTERVAL;
    }

    @Override
    public void run() {
        boolean more = true;
        while (more && !Thread.currentThread().isInterrupted()) {
            more = db.inTransaction(() -> db.sql("""
                    select s.*, l.site_id from stale_lists s join lists l on l.id = s.list_id
                    order by s.id desc limit 1 for update of s skip locked""").query(Stale.class).optional()
                    .map(this::renewBatch).isPresent());
        }
    }

    private Stale renewBatch(Stale stale) {
        // The newest request covers the older ones.
        db.sql("delete from stale_lists where list_id = ? and id < ?", stale.listId(), stale.id()).update();
        List<Row> rows = db.sql("select * from list_rows where list_id = ? and id > ? order by id limit ? for share",
                stale.listId(), stale.afterId(), BATCH_SIZE).query(Row::read).list();
        sites.byId(stale.siteId()).flatMap(site -> lists.find(site, stale.listId())).ifPresent(list -> {
            Labels labels = cells.labels(list, rows.stream().map(Row::cells).toList());
            rows.forEach(row -> items.reindex(row.id(), list.name(), Rows.text(list, labels, row.cells())));
        });
        if (rows.size() < BATCH_SIZE) {
            db.sql("delete from stale_lists where id = ?", stale.id()).update();
        } else {
            db.sql("update stale_lists set after_id = ? where id = ?", rows.getLast().id(), stale.id()).update();
        }
        return stale;
    }
}
