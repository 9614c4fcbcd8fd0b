import { mayHaveDevices } from '../../access.js';
import { href } from '../../links.js';
import { copyField, h } from '../../ui/index.js';
import { warningsOf } from '../devices/card.js';
import { directory, showResult } from '../identities/parts.js';

const forShell = word => /^[\w./-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`;

/** Tells how a container, or a folder of it, gets onto a device. */
export async function showHowToConnect({ account, container }, folder) {
  const told = await directory.get('/devices');
  const address = `${told.url}/${`${account}/${container}/${folder}`.split('/').map(encodeURIComponent).join('/')}`;
  const target = forShell(`${container}/${folder}`.slice(0, -1));
  showResult('Sync or mount', [
    h('h3', 'Keep a folder in sync'),
    copyField(`lazuli sync ${forShell(`./${container}`)} ${target} --account ${account}`, 'command'),
    h('p', { class: 'muted' }, 'The first name is the folder on your computer. Changes go both ways while the command runs.'),
    h('h3', 'Mount it as a drive'),
    copyField(address, 'address'),
    h('p', { class: 'muted' }, 'Give this address to Finder, Explorer or an app that speaks WebDAV. It asks for a ',
      mayHaveDevices() ? h('a', { href: href(['devices']) }, 'device password') : 'device password',
      ' of a user who has a data role on the container.'),
    warningsOf(told),
  ]);
}
