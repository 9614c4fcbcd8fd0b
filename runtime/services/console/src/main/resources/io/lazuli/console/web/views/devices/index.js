/** The caller's own device passwords. */
import { card, copyField, copyFields, h, notice, pageHeader, patch } from '../../ui/index.js';
import { liveView, tabHref } from '../identities/parts.js';
import { devicesCard, warningsOf } from './card.js';

export const routes = { '/devices': showDevices };

async function showDevices(view) {
  const live = liveView(view);
  const top = h('div', { class: 'stack' });
  const devices = devicesCard(view, live, '/devices', { mayAdd: () => true, mayRevoke: true });
  await live.start(async () => {
    const told = await devices.read();
    patch(top, [warningsOf(told), told.user
      ? card({}, copyFields([['Server', copyField(`${told.url}/`, 'server')], ['User', copyField(told.user, 'user')]]))
      : notice({}, 'Only users have devices. The ', h('a', { href: tabHref('users') }, 'page of a user'), ' lists them.')]);
  });
  view.root.append(
    pageHeader({ title: 'Devices', subtitle: 'Each device mounts containers as drives with a password of its own.' }),
    live.trouble, top, devices.element);
}
