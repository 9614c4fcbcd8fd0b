import { api, path } from '../../api.js';
import { button, copyField, dialog, field, formatTime, formDialog, h, userText } from '../../ui/index.js';
import { visible } from './places.js';

const LIFETIMES = [[300, '5 minutes'], [3600, '1 hour'], [86_400, '1 day'], [7 * 86_400, '7 days']];
const DEFAULT_SECONDS = 3600;

/** Makes a link with which anybody can read one blob until it expires. */
export async function askForLink({ account, container, name }) {
  const link = await formDialog({
    title: 'Share by a link', submit: 'Create link',
    fields: [
      h('p', 'Anybody who has the link can read ', h('strong', userText(visible(name))), ' until it expires.'),
      field({
        label: 'Expires after', name: 'seconds', value: DEFAULT_SECONDS,
        options: LIFETIMES.map(([value, label]) => ({ value, label })),
        hint: 'Only rolling key 1 of the account ends it earlier.',
      }),
    ],
    onsubmit: ({ seconds }) => api.post(path`/accounts/${account}/links`, { container, blob: name, seconds: Number(seconds) }),
  });
  if (!link) return;
  const shown = dialog({
    title: 'Your link is ready',
    body: [copyField(link.publicUrl ?? link.url, 'link'),
      h('p', { class: 'muted' }, `It works until ${formatTime(link.expiresAtMillis)}.`)],
    actions: button('Done', { kind: 'primary', onclick: () => shown.close() }),
  });
}
