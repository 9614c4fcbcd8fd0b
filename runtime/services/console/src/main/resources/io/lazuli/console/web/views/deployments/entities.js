/** The tab of entities: the live keys of one role, or with `key` in the query that one key. */
import { api, path } from '../../api.js';
import { poll } from '../../live.js';
import {
  button, card, emptyState, filterField, formatNumber, h, loaded, patch, plural, segmented, table, userText,
} from '../../ui/index.js';
import { idleTime, keyBadge, keyDetail, unservedNotice } from './entity-key.js';
import { entitiesHref, staleNotice } from './parts.js';

export async function entitiesTab(view, live) {
  const roles = live.deployment.roles.filter(({ kind }) => kind === 'entity').map(({ name }) => name);
  const role = view.query.role ?? roles[0];
  if (!role) {
    return emptyState({ icon: 'deployment', title: 'No entities', text: 'This deployment has no entity role.' });
  }
  const entities = { role, base: live.base + path`/entities/${role}`, href: key => entitiesHref(live.name, role, key) };
  const list = view.query.key ? null : keyList(view, entities);
  const search = filterField({
    label: 'Key', placeholder: 'Find a key, live or asleep', value: view.query.key ?? view.query.filter,
    onchange: text => list?.filter(text),
  });
  function open(event) {
    event.preventDefault();
    view.setQuery({ role, key: search.control.value, filter: null, before: null });
  }
  return [
    h('form', { class: 'toolbar', role: 'search', onsubmit: open },
      roles.length > 1 && segmented('Role', roles.map(name => ({ value: name, label: name })), role,
        name => view.setQuery({ role: name, key: null, filter: null, before: null })),
      search, button('Open key', { type: 'submit' })),
    loaded(() => list ? list.load() : keyDetail(view, entities)),
  ];
}

function keyList(view, { role, base, href }) {
  let listing;
  const stale = staleNotice();
  const [unserved, summary, nothing] = [h('div', { class: 'live-slot' }), h('span'), h('div')];
  const keys = table({
    label: 'Keys', key: ({ key }) => key, empty: nothing,
    columns: [
      { title: 'Key', cell: ({ key }) => h('a', { href: href(key) }, userText(key)) },
      {
        title: 'Status', cell: one =>
          h('div', keyBadge(one), one.lastError && h('div', { class: 'muted small wrap instance-error' }, one.lastError)),
      },
      { title: 'Node', class: 'nowrap', cell: ({ node }) => node },
      { title: 'Instance', class: 'nowrap', cell: ({ instance }) => `${role}/${instance}` },
      { title: 'Mailbox', align: 'right', cell: ({ mailbox }) => formatNumber(mailbox) },
      { title: 'Idle', align: 'right', cell: idleTime },
    ],
  });

  function draw() {
    const text = view.query.filter ?? '';
    const cut = listing.keys.filter(one => one.live).length < listing.live;
    keys.update(listing.keys.filter(({ key }) => key.toLowerCase().includes(text.toLowerCase())));
    patch(summary, plural(listing.live, 'live key'),
      cut && `. Only the ${listing.keys.length} with the fullest mailboxes, errors or the latest commands are listed.`);
    patch(unserved,
      listing.unservedShards > 0 && unservedNotice(`No instance serves ${plural(listing.unservedShards, 'shard')}`));
    patch(nothing, emptyState(text
      ? { icon: 'search', title: 'No listed key matches', text: 'Type the whole key and open it. That finds any key.' }
      : { icon: 'deployment', title: 'No live keys', text: 'Keys sleep when they are idle. You can still open one.' }));
  }

  async function read() {
    listing = await api.get(base, { signal: view.signal });
    stale.show();
    draw();
  }

  return {
    filter(text) {
      view.replaceQuery({ filter: text });
      if (listing) draw();
    },
    async load() {
      await poll(read, { signal: view.signal, onError: stale.show });
      return [stale, unserved, card({ title: `Keys of ${role}`, subtitle: summary, flush: true }, keys)];
    },
  };
}
