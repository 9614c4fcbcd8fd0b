/** From a file to a deployment: the package is stored, gets a name, and replaces a deployment only after its diff was seen. */
import { refreshAccess } from '../../access.js';
import { api, apiUrl, path, upload } from '../../api.js';
import { navigate } from '../../links.js';
import {
  button, dialog, dropZone, field, formDialog, formatBytes, h, notice, progress, sentence, setChildren, table, toast, userText,
} from '../../ui/index.js';
import { projectField } from '../projects/parts.js';
import {
  assignments, lossNotice, moreOptions, newRequestId, policy, policyFields, references, sendChange, sentences, shownValue,
  showWarnings,
} from './changes.js';
import { sha256 } from './digest.js';
import { folderArchive, isFolder } from './folder.js';
import { deploymentHref, projectOf, shortDigest } from './parts.js';

/** No cloud takes more, so a larger file is not even read. */
const MAX_PACKAGE_BYTES = 1 << 30;
const MASK_START = '[hidden';

const orMissing = call => call.catch(error => error.status === 404 ? null : Promise.reject(error));

export const packageZone = (onfiles, options) => dropZone({
  label: 'Drop a package here', hint: 'A folder, a zip or tar.gz of one, a WAR, or a jar.',
  accept: '.jar,.zip,.war,.gz,.tgz,.tar', folders: true, onfiles, ...options,
});

/** Asks for a package, then goes on as `deployFiles`. */
export function choosePackage(name) {
  const element = dialog({
    title: name ? `Update ${name}` : 'Deploy a package',
    body: packageZone(files => {
      element.close();
      return deployFiles(files, name);
    }),
  });
}

/** @param name of the deployment that the package is meant for, if that is known */
export async function deployFiles(files, name) {
  if (files.length > 1 && !isFolder(files)) throw new Error('Drop one folder or one file at a time.');
  const { file, notes = [] } = isFolder(files) ? folderArchive(files) : files[0];
  const stored = await store(file);
  if (!stored) return;
  const requestId = newRequestId();
  const target = await formDialog({
    title: name ? `Update ${name}` : 'Deploy a package', submit: name ? 'Show changes' : 'Deploy',
    fields: [
      h('p', { class: 'muted' }, userText(file.name), `, ${formatBytes(file.size)}, package `, shortDigest(stored.digest)),
      stored.notes.length > 0 && notice({}, sentences([...stored.notes, ...notes])),
      stored.warnings.length > 0 && notice({ tone: 'warn' }, sentences(stored.warnings)),
      !name && field({
        label: 'Name', name: 'name', value: stored.name || (isFolder(files) ? plainName : nameFromFile)(file.name),
        required: true, maxlength: 63, autofocus: true,
        hint: 'Lower-case letters, digits and hyphens. If the name exists, you see what would change first.',
      }),
      !name && projectField('operator'),
      field({
        label: 'Values instead of those in the package (optional)', name: 'values', type: 'textarea', rows: 3, mono: true,
        placeholder: 'web.instances=2',
        hint: 'One ROLE.KEY=VALUE a line. KEY is instances, memory, routes or a setting. The role * gives a setting to all.',
      }),
      moreOptions('Health check, sessions and other keys', field({
        label: 'Keys of service.conf', name: 'keys', type: 'textarea', rows: 2, mono: true, placeholder: 'web.health=/up',
        hint: 'One ROLE.KEY=VALUE a line, such as web.sessions=stored or web.fallback=index.html.',
      })),
      moreOptions('Secrets', field({
        label: 'Settings that refer to secrets', name: 'secrets', type: 'textarea', rows: 2, mono: true,
        placeholder: '*.DB_PASSWORD=db-password', hint: 'One ROLE.KEY=SECRET a line. The secrets are those of the project.',
      })),
    ],
    async onsubmit(values) {
      const chosen = name ?? values.name.trim();
      const keys = values.keys.split('\n').map(line => ['key', line.trim()]).filter(([, line]) => line);
      // This fails while a node would ignore keys.
      if (keys.length > 0) await api.get('/role-keys');
      const pairs = [['package', stored.digest], ...assignments(values.values), ...references(values.secrets), ...keys];
      const base = path`/deployments/${chosen}`;
      const existing = await orMissing(api.get(base));
      if (existing && values.project && values.project !== projectOf(existing)) {
        throw new Error(`${chosen} belongs to the project ${projectOf(existing)}. Choose that project, or another name.`);
      }
      if (existing) {
        const { differences, warnings = [] } = await sendChange('post', `${base}/changes`, pairs);
        return { name: chosen, pairs, existing, differences, cautions: warnings, losses: await lossNotice(base, pairs) };
      }
      // Without `update`, a deployment that has got this name meanwhile is not replaced.
      showWarnings(await sendChange('put', `${base}/version`, [...pairs, ['requestId', requestId], ['project', values.project]]));
      refreshAccess();
      toast(`Deploying ${chosen}.`);
      return { name: chosen };
    },
  });
  if (target && (!target.existing || await confirmUpdate(target))) navigate(deploymentHref(target.name));
}

const plainName = text => text.normalize('NFD').replace(/\p{M}/gu, '').toLowerCase().replace(/[^a-z0-9]+/g, '-').slice(0, 63)
  .replace(/^-|-$/g, '');

/** Without what looks like a version, as `lazuli deploy` has it. */
const nameFromFile = fileName => plainName(fileName.toLowerCase().replace(/\.(jar|zip|war|tgz|tar|tar\.gz)$/, '')
  .replace(/ \(\d+\)$/, '').replace(/-[0-9][0-9a-z.-]*$/, ''));

/** Gives what the node has found and the name that the package has for itself, or nothing if it was cancelled or refused. */
async function store(file) {
  const bar = progress({ label: 'Progress of the package' });
  const status = h('p', { class: 'muted' });
  const body = h('div', { class: 'stack' }, h('p', userText(file.name)), bar, status);
  const cancel = button('Cancel', { onclick: () => element.close() });
  const element = dialog({ title: 'Sending the package', body, actions: cancel });
  const { signal } = element;
  const show = verb => bytes => {
    bar.update(bytes / file.size);
    status.textContent = verb === 'Sending' && bytes === file.size ? 'Checking and storing…'
      : `${verb} ${formatBytes(bytes)} of ${formatBytes(file.size)}`;
  };
  try {
    if (file.size > MAX_PACKAGE_BYTES) throw new Error(`A package can have at most ${formatBytes(MAX_PACKAGE_BYTES)}.`);
    const made = await send(file, signal, show);
    const { name } = await api.get(path`/packages/${made.digest}/name`, { signal });
    element.close();
    await element.closed;
    return { notes: [], warnings: [], ...made, name };
  } catch (error) {
    setChildren(body, h('p', userText(file.name)),
      h('div', { role: 'alert' }, notice({ tone: 'bad', title: 'The package was not stored' }, sentence(error.message))));
    cancel.textContent = 'OK';
    return undefined;
  }
}

/** A file that the cloud has is not sent again. Of the archive of a folder the node makes a package with another digest. */
async function send(file, signal, show) {
  const digest = await sha256(file, { signal, onProgress: show('Reading') });
  return await orMissing(api.get(path`/packages/${digest}`, { signal })) ?? JSON.parse((await upload(apiUrl('/packages'), file, {
    method: 'POST', signal, headers: { 'Content-Type': 'application/octet-stream' }, onProgress: show('Sending'),
  })).text);
}

const isChanged = ({ before, after }) => before !== after;

function confirmUpdate({ name, pairs, existing, differences, cautions, losses }) {
  const changed = differences.filter(isChanged);
  const kept = differences.filter(({ before, after }) => before === after);
  const value = (key, text) => key === 'package' && text ? shortDigest(text) : shownValue(text);
  const base = path`/deployments/${name}`;
  const requestId = newRequestId();
  const changes = table({
    label: 'Changes', rows: changed,
    columns: [
      { title: 'Key', cell: ({ key }) => userText(key) },
      { title: 'Now', cell: ({ key, before }) => value(key, before) },
      { title: 'Afterwards', cell: ({ key, after }) => value(key, after) },
    ],
  });
  const masked = changed.some(({ before, after }) => [before, after].some(text => text?.startsWith(MASK_START)));
  const unmask = masked && h('div', button('Show hidden values', {
    icon: 'eye', small: true,
    async onclick() {
      changes.update((await sendChange('post', `${base}/changes/unmasked`, pairs)).differences.filter(isChanged));
      unmask.hidden = true;
    },
  }));
  return formDialog({
    title: `Update ${name}?`, submit: 'Update', wide: true,
    fields: [
      h('p', `${name} exists. Its instances are replaced step by step. If the new version fails, the old one is put back.`),
      changed.length === 0 ? notice({}, 'Nothing would change: it has this package and these values already.') : changes,
      unmask,
      cautions.length > 0 && notice({ tone: 'warn' }, sentences(cautions)),
      losses,
      kept.length > 0 && h('p', { class: 'muted small wrap' }, `Set by hand, and kept: ${kept.map(({ key }) => key).join(', ')}`),
      existing.roles.some(role => role.kind === 'web') && field({
        label: 'Stage it first', name: 'staged', type: 'checkbox',
        hint: `The new web roles start beside the old ones, as staging-${name}, until you swap. They use the same storage.`,
      }),
      policyFields(),
    ],
    async onsubmit(values) {
      const { effect, version, warnings } = await sendChange('put', `${base}/version`,
        [...pairs, ...policy(values), [values.staged ? 'staged' : 'update', true], ['requestId', requestId]]);
      toast(effect === 'unchanged' ? `Nothing changes: ${name} runs this already.`
        : `${values.staged ? 'Staging' : 'Updating to'} version ${version}.`, { tone: 'info' });
      showWarnings({ warnings });
    },
  });
}
