import { may } from '../../access.js';
import { api, path, storageXml, xmlText } from '../../api.js';

/**
 * What an account keeps of deleted data: `{ versioning, softDeleteDays, containerRetentionDays }`. 0 days is off.
 * A reader cannot ask the blob service, and so gets no `softDeleteDays`.
 */
export async function protectionOf(account, signal) {
  const [settings, service] = await Promise.all([
    api.get(path`/accounts/${account}/blob-settings`, { signal }),
    may('operator', `account/${account}`)
      && storageXml(account, 'blob', '', { query: { restype: 'service', comp: 'properties' }, signal }),
  ]);
  if (!service) return settings;
  const softDelete = xmlText(service, 'DeleteRetentionPolicy > Enabled') === 'true';
  return { ...settings, softDeleteDays: softDelete ? Number(xmlText(service, 'DeleteRetentionPolicy > Days')) : 0 };
}
