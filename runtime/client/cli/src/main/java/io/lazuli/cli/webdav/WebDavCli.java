package io.lazuli.cli.webdav;

import io.lazuli.cli.command.CliService;
import io.lazuli.cli.diagnosis.ServiceCheck;
import io.lazuli.cli.local.NodeConf;
import io.lazuli.kernel.ports.PortTable;
import java.util.List;

/** Containers as drives in the command line. */
public final class WebDavCli implements CliService {

    @Override
    public List<String> upLines(NodeConf firstNode) {
        return List.of("Drives: " + firstNode.following(PortTable.WEBDAV).advertisedUrl()
                + " (WebDAV); 'lazuli device add NAME' makes a password");
    }

    @Override
    public List<StatusColumn> statusColumns() {
        return List.of(new StatusColumn("WEBDAV", PortTable.WEBDAV));
    }

    @Override
    public List<ServiceCheck<?>> checks() {
        return List.of(new WebDavRules());
    }
}
