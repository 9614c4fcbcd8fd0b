package io.lazuli.samples.teamsite;

import io.lazuli.role.RoleContext;
import io.lazuli.role.WorkerRole;
import io.lazuli.samples.teamsite.base.Db;
import io.lazuli.samples.teamsite.base.Settings;
import org.flywaydb.core.Flyway;

/** The job that brings the database's schema up to date before each update. */
public final class Migration implements WorkerRole {

    @Override
    public void run(RoleContext context) {
        try (Db db = new Db(Settings.ofClass(context.deployment(), context.settings()))) {
            Flyway.configure(Migration.class.getClassLoader()).dataSource(db.dataSource()).load().migrate();
        }
    }
}
