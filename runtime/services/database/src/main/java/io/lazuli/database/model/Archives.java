package io.lazuli.database.model;

import io.lazuli.api.database.ArchiveApi;
import java.util.List;

/** Tells how the archives of databases are. Any thread of any node. */
public interface Archives {

    /**
     * One for each live database, and one for each deleted database that can still be restored. It blocks. An archive that cannot
     * be read says so in its failure. The list is empty while archives are switched off, and below their format level.
     */
    List<ArchiveApi.Archive> list();
}
