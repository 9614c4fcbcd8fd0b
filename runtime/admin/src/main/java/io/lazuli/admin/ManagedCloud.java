package io.lazuli.admin;

import io.lazuli.backup.remote.TransferServer;
import io.lazuli.cluster.CloudView;
import io.lazuli.cluster.NodeOperations;
import io.lazuli.entity.EntityOperations;
import io.lazuli.fabric.api.FabricService;
import io.lazuli.gateway.routes.GatewayView;
import io.lazuli.host.packages.PackageSource;
import io.lazuli.meter.routes.BillingOperations;
import io.lazuli.meter.routes.QuotaOperations;
import io.lazuli.monitor.diagnosis.DiagnosisOperations;
import io.lazuli.monitor.events.EventLog;
import io.lazuli.storage.service.manage.AccountOperations;
import io.lazuli.storage.service.manage.BlobSettingsOperations;
import io.lazuli.storage.service.manage.ChunkView;
import io.lazuli.storage.service.manage.PartitionView;
import io.lazuli.storage.service.manage.QueueOperations;

/** All that the management API looks at and looks after. */
public record ManagedCloud(
        CloudView view, FabricService fabric, QueueOperations queues, AccountOperations accounts, PartitionView partitions, ChunkView chunks,
        QuotaOperations quotas, BillingOperations billing, EventLog events,
        BlobSettingsOperations blobSettings, NodeOperations nodes, GatewayView gateways, PackageSource packages, EntityOperations entities,
        DiagnosisOperations diagnosis, TransferServer transfers) {}
