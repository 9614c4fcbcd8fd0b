package io.lazuli.cli.audit;

import java.util.List;

/** The commands for the audit log. */
public final class AuditCommands {

    public static final List<Class<?>> ALL = List.of(AuditCommand.class);

    private AuditCommands() {}
}
