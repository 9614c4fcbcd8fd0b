"""Blob batches of the Python SDK, with the account's key and with a container's SAS."""
import os

from azure.storage.blob import BlobServiceClient, ContainerClient, generate_container_sas

NAMES = ["plain", "my dir/a+b", "ü & 100%"]

service = BlobServiceClient.from_connection_string(os.environ["AZURE_STORAGE_CONNECTION_STRING"])
owned = service.create_container("python")
sas = generate_container_sas(
    service.account_name, "python", service.credential.account_key, permission="rwdl", expiry="2999-01-01T00:00:00Z")
for container in owned, ContainerClient.from_container_url(owned.url, sas):
    for name in NAMES:
        container.upload_blob(name, b"x")
    container.set_standard_blob_tier_blobs("Cool", *NAMES)
    assert [blob.blob_tier for blob in container.list_blobs()] == ["Cool"] * len(NAMES)
    statuses = [answer.status_code for answer in container.delete_blobs(*NAMES, "missing", raise_on_any_failure=False)]
    assert statuses == [202, 202, 202, 404], statuses
    assert not list(container.list_blobs())
