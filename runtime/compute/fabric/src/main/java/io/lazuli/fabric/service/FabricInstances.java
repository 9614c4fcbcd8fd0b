package io.lazuli.fabric.service;

import io.lazuli.fabric.api.FabricService;
import io.lazuli.fabric.api.FabricService.DeploymentInfo;
import io.lazuli.kernel.Blocking;
import io.lazuli.service.DeploymentInstances;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Reads the {@link DeploymentInstances} from the controller. */
record FabricInstances(FabricService fabric) implements DeploymentInstances {

    /** The version of a copy that only stops. */
    private static final int NO_VERSION = 0;

    @Override
    public List<Instance> desired() {
        Map<String, Long> createdAtMillis = Blocking.await(fabric.deployments()).stream()
                .collect(Collectors.toMap(DeploymentInfo::name, DeploymentInfo::createdAtMillis));
        return Blocking.await(fabric.instances(Optional.empty())).stream()
                .filter(info -> info.version() != NO_VERSION && !info.staged())
                .filter(info -> createdAtMillis.containsKey(info.key().deployment()))
                .map(info -> new Instance(info.key().deployment(), createdAtMillis.get(info.key().deployment()), info.version(),
                        info.key().role(), info.key().index(), info.node().orElse(""), info.phase().word(), info.sinceMillis(),
                        info.restartCount(), info.lacksRoom()))
                .toList();
    }
}
