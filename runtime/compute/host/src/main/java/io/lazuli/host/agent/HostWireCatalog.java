package io.lazuli.host.agent;

import io.lazuli.host.CallableRole;
import io.lazuli.host.CatalogId;
import io.lazuli.host.DatabaseRef;
import io.lazuli.host.EntityOptions;
import io.lazuli.host.Exposure;
import io.lazuli.host.GatewayDemand;
import io.lazuli.host.IdentityOptions;
import io.lazuli.host.InstanceKey;
import io.lazuli.host.InstanceSpec;
import io.lazuli.host.InstanceState;
import io.lazuli.host.InstanceStatus;
import io.lazuli.host.Isolation;
import io.lazuli.host.NetworkOptions;
import io.lazuli.host.NodeAgentProtocol;
import io.lazuli.host.NodeCapacity;
import io.lazuli.host.NodeReport;
import io.lazuli.host.NodeUse;
import io.lazuli.host.ProgramSearch;
import io.lazuli.host.PublicPort;
import io.lazuli.host.Resources;
import io.lazuli.host.RoleKind;
import io.lazuli.host.RoleOptions;
import io.lazuli.host.Route;
import io.lazuli.host.ScaleRule;
import io.lazuli.host.SecretRef;
import io.lazuli.host.SignInRule;
import io.lazuli.host.Sizing;
import io.lazuli.host.Tenancy;
import io.lazuli.host.WebCatalog;
import io.lazuli.host.WebInstance;
import io.lazuli.host.WebOptions;
import io.lazuli.host.WebRoleInfo;
import io.lazuli.host.packages.PackageManifest;
import io.lazuli.host.packages.RoleManifest;
import io.lazuli.host.publish.WebPublisher;
import io.lazuli.host.publish.WebReport;
import io.lazuli.kernel.wire.WireCatalog;
import io.lazuli.role.delivery.QueueOptions;

/** Messages of this module that travel between nodes: 1300–1399 and 2100–2199. A number never changes its meaning. */
public final class HostWireCatalog implements WireCatalog {

    @Override
    public void register(Registrar registrar) {
        registrar
                .message(1300, InstanceKey.class)
                .message(1301, InstanceSpec.class)
                .message(1302, InstanceState.class)
                .message(1303, InstanceStatus.class)
                .message(1304, Isolation.class)
                .message(1305, RoleKind.class)
                .message(1306, NodeReport.class)
                .message(1307, NodeAgentProtocol.Assign.class)
                .message(1308, NodeAgentProtocol.PeerInfo.class)
                .message(1309, NodeAgentProtocol.Report.class)
                .message(1310, NodeAgentProtocol.ReadLog.class)
                .message(1311, NodeAgentProtocol.LogPage.class)
                .message(1312, PackageManifest.class)
                .message(1313, RoleManifest.class)
                .message(1314, RoleOptions.class)
                .message(1315, Route.class)
                .message(1316, WebRoleInfo.class)
                .message(1317, WebInstance.class)
                .message(1318, WebCatalog.class)
                .message(1319, WebReport.class)
                .message(1320, WebPublisher.Poll.class)
                .message(1321, WebPublisher.Release.class)
                .message(1322, NodeAgentProtocol.Suspend.class)
                .message(1323, CatalogId.class)
                .message(1324, WebPublisher.FetchCatalog.class)
                .message(1330, QueueOptions.class)
                .message(1331, EntityOptions.class)
                .message(1332, CallableRole.class)
                .message(1333, Tenancy.class)
                .message(1334, SecretRef.class)
                .message(1335, NodeAgentProtocol.TrySandbox.class)
                .message(1336, NodeAgentProtocol.Purge.class)
                .message(1337, WebOptions.class)
                .message(1338, DatabaseRef.class)
                .message(2190, NetworkOptions.class)
                .message(2191, PublicPort.class)
                .message(2192, Exposure.class)
                .message(2193, NodeAgentProtocol.TryNetwork.class)
                .message(2194, NodeAgentProtocol.ApplyNetworkPolicy.class)
                .message(2180, Sizing.class)
                .message(2181, ScaleRule.class)
                .message(2182, Resources.class)
                .message(2183, IdentityOptions.class)
                .message(2184, SignInRule.class)
                .message(2185, SignInRule.Mode.class)
                .message(1380, ProgramSearch.Program.class)
                .message(1381, ProgramSearch.Need.class)
                .message(1382, ProgramSearch.ReadNeeds.class)
                .message(1383, ProgramSearch.Needs.class)
                .message(1384, ProgramSearch.FindMissing.class)
                .message(1385, ProgramSearch.Missing.class)
                .message(2100, GatewayDemand.Ask.class)
                .message(2101, GatewayDemand.Report.class)
                .message(2102, GatewayDemand.RoleRequests.class)
                .message(2120, NodeCapacity.class)
                .message(2121, NodeAgentProtocol.ReadUse.class)
                .message(2122, NodeUse.class)
                .message(2123, NodeUse.InstanceUse.class);
    }
}
