// The dialog that saves a table, or what a filter finds, as CSV.
import { download, field, formDialog, h, plural, setChildren, toast } from '../../ui/index.js';
import { countText } from './controls.js';
import { exportEntities } from './transfer.js';


export function exportDialog(table, filter) {
  const status = h('p', { role: 'status' });
  return formDialog({
    title: `Export ${table.name}`, submit: 'Export',
    fields: [
      h('p', 'The CSV file opens in a spreadsheet. Imported again as it is, it gives the same values and types.'),
      Boolean(filter) && field({ label: 'Only entities that match the filter', type: 'checkbox', name: 'filtered', checked: true }),
      h('p', { class: 'muted small' }, 'A large table comes as several files of about 100 MB; let the browser download them all. '
        + 'What changes during the export may or may not be in it.'),
      status,
    ],
    async onsubmit({ filtered }, { signal }) {
      let files = 0;
      try {
        const exported = await exportEntities(table, {
          filter: filtered ? filter : undefined, signal,
          onProgress: count => setChildren(status, `Read ${countText(count)}…`),
          onFile: (blob, isLast) => download(blob, `${table.name}${++files === 1 && isLast ? '' : `-${files}`}.csv`),
        });
        toast(`Exported ${countText(exported)}${files > 1 ? ` in ${files} files` : ''}.`);
      } catch (error) {
        setChildren(status);
        if (files > 0) toast(`The export is incomplete: it ended after ${plural(files, 'file')}.`, { tone: 'bad' });
        if (!signal.aborted) throw error;
      }
    },
  });
}
