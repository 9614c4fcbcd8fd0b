package io.lazuli.storage.store.raft;

import com.alipay.sofa.jraft.storage.impl.RocksDBLogStorage;
import io.lazuli.kernel.config.FileDescriptors;
import io.lazuli.storage.store.files.StoredFiles;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.List;
import java.util.Optional;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.MutableColumnFamilyOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;

/**
 * Switches the automatic compaction of a Raft log on. Each log opens with it off, because RocksDB starts a pending compaction at
 * once. A range deletion of the log's head overlaps all its files, so that compaction may copy the whole log and take the last
 * free byte of the disk. The library has no accessor for its database, so this class reads its fields.
 */
final class LogCompaction {

    private static final VarHandle DATABASE = field("db", RocksDB.class);
    private static final List<VarHandle> FAMILIES =
            List.of(field("defaultHandle", ColumnFamilyHandle.class), field("confHandle", ColumnFamilyHandle.class));

    private LogCompaction() {}

    /** The caller keeps the log open meanwhile. RocksDB writes its file of options anew, so this blocks. */
    static void setEnabled(RocksDBLogStorage log, boolean enabled) throws RocksDBException {
        RocksDB database = (RocksDB) DATABASE.get(log);
        MutableColumnFamilyOptions options = MutableColumnFamilyOptions.builder().setDisableAutoCompactions(!enabled).build();
        for (VarHandle family : FAMILIES) {
            database.setOptions((ColumnFamilyHandle) family.get(log), options);
        }
    }

    /**
     * Checks each block that a compaction may read, also those of entries that are already truncated. RocksDB refuses all writes
     * after a compaction has met a bad block. The caller keeps the log open meanwhile.
     *
     * @return RocksDB's description of the damage, which names the file
     */
    static Optional<String> damagedInput(RocksDBLogStorage log) throws RocksDBException {
        try {
            ((RocksDB) DATABASE.get(log)).verifyChecksum();
            return Optional.empty();
        } catch (RocksDBException e) {
            // A bad sector is an I/O error to RocksDB.
            boolean unreadable = e.getStatus() != null && e.getStatus().getCode() == Status.Code.IOError;
            if (StoredFiles.isCorruption(e) || unreadable && !FileDescriptors.isShortage(e)) {
                return Optional.of(e.getMessage());
            }
            throw e;
        }
    }

    private static VarHandle field(String name, Class<?> type) {
        try {
            return MethodHandles.privateLookupIn(RocksDBLogStorage.class, MethodHandles.lookup())
                    .findVarHandle(RocksDBLogStorage.class, name, type);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("the log of this version of JRaft has no field " + name, e);
        }
    }
}
