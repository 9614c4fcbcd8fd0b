package io.lazuli.admin;

import io.lazuli.backup.remote.TransferServer;
import io.lazuli.fabric.api.FabricService;
import io.lazuli.host.packages.PackageSource;

/** All that the management API looks at and looks after. */
public record ManagedCloud(
        CloudView view, FabricService fabric, QueueOperations queues, AccountOperations accounts, PartitionView partitions, ChunkView chunks,
        QuotaOperations quotas, BillingOperations billing, EventLog events,
        BlobSettingsOperations blobSettings, NodeOperations nodes, GatewayView gateways, PackageSource packages, EntityOperations entities,
        DiagnosisOperations diagnosis, TransferServer transfers) {}
