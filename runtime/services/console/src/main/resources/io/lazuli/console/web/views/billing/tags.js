import { may, mayAnywhere } from '../../access.js';
import { api } from '../../api.js';
import { href } from '../../links.js';
import { button, card, emptyState, field, formDialog, h, toast, userText } from '../../ui/index.js';
import { pagedTable } from '../../ui/paged-table.js';

const lines = tags => Object.entries(tags).map(([key, value]) => `${key}=${value}`);

export async function tagsTab(view) {
  const { tags } = await api.get('/tags', { signal: view.signal });
  return card({
    title: 'Tags', subtitle: 'Bills and usage can be split by a tag. A change applies to the whole open month.', flush: true,
    actions: mayAnywhere('owner') && button('Tag an owner', { icon: 'plus', kind: 'primary', onclick: () => edit(view) }),
  }, pagedTable(view, {
    label: 'Tags', rows: Object.entries(tags).map(([owner, own]) => ({ owner, own })).filter(({ own }) => lines(own).length > 0),
    empty: emptyState({ icon: 'filter', title: 'No tags', text: 'Give deployments and accounts a tag such as team=shop.' }),
    columns: [
      { title: 'Owner', cell: ({ owner }) => userText(owner) },
      {
        title: 'Tags',
        cell: ({ own }) => h('div', { class: 'row' },
          lines(own).map(tag => h('a', { href: href(['bills'], { for: tag }) }, userText(tag)))),
      },
      {
        actions: true,
        cell: ({ owner, own }) => may('owner', owner) && button('Edit', {
          small: true, 'aria-label': `Edit the tags of ${owner}`, onclick: () => edit(view, owner, own),
        }),
      },
    ],
  }));
}

async function edit(view, owner, before = {}) {
  const saved = await formDialog({
    title: owner ? `Tags of ${owner}` : 'Tag an owner',
    fields: [
      !owner && field({ label: 'Owner', name: 'owner', required: true, hint: 'deployment/NAME, account/NAME or database/NAME.' }),
      field({
        label: 'Tags', name: 'text', type: 'textarea', mono: true, value: lines(before).join('\n'), required: !owner,
        hint: 'One KEY=VALUE a line.',
      }),
    ],
    onsubmit(values) {
      const wanted = values.text.split('\n').map(line => line.trim()).filter(Boolean);
      const keys = wanted.map(tag => tag.split('=')[0].trim().toLowerCase());
      const removals = Object.keys(before).filter(key => !keys.includes(key)).map(key => `${key}=`);
      return api.post('/tags', { tags: [...removals, ...wanted] }, { query: { owner: owner ?? values.owner.trim() } });
    },
  });
  if (!saved) return;
  toast('The tags are saved.');
  view.reload();
}
