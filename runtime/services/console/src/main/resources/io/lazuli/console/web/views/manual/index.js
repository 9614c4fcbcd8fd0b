/** The manual: its contents with a search, and its pages. The node renders them; the search runs here. */
import { request } from '../../api.js';
import { href } from '../../links.js';
import { button, card, copyButton, emptyState, filterField, h, loadStyles, loaded, pageHeader, plural } from '../../ui/index.js';
import { find, splitAtMatches } from './find.js';
import { reference } from './reference.js';

await loadStyles(new URL('manual.css', import.meta.url));

const MAX_RESULTS = 50;
/** The page that ends with the reference of the API. */
const API_PAGE = 'management-api';
const files = new Map();

export const routes = { '/manual': contentsView, '/manual/:name': pageView };

export async function search(text) {
  return find((await file('text')).sections, text).map(hit => ({ title: titleOf(hit), detail: hit.excerpt, href: linkTo(hit) }));
}

/** Each is fetched once. */
function file(name) {
  if (!files.has(name)) {
    files.set(name, request(`/console/manual/${name}.json`, { cache: 'no-cache' }).then(response => response.json()));
    files.get(name).catch(() => files.delete(name));
  }
  return files.get(name);
}

const titleOf = hit => hit.id ? `${hit.pageTitle} › ${hit.title}` : hit.pageTitle;
const linkTo = hit => href(['manual', hit.page], { section: hit.id });

async function contentsView(view) {
  const { pages } = await file('contents');
  if (view.query.q) await file('text');
  const body = loaded(() => view.query.q ? results(view.query.q) : contents(pages));
  const filter = filterField({
    label: 'Search the manual', value: view.query.q,
    onchange(text) {
      view.replaceQuery({ q: text.trim() });
      body.reload();
    },
  });
  view.root.append(pageHeader({ title: 'Manual', subtitle: 'For the version that this node runs.' }),
    h('div', { class: 'toolbar' }, filter), body);
  await body.reload();
  showSection(view);
}

/** As the anchor of that heading in the index. */
const sectionOf = heading => heading.toLowerCase().replace(/[^\w -]/g, '').replaceAll(' ', '-');

const contents = pages => [...Map.groupBy(pages, page => page.group)].map(([group, ofGroup]) =>
  h('section', { class: 'manual-group' }, h('h2', { 'data-section': sectionOf(group) }, group),
    h('div', { class: 'card' }, [...Map.groupBy(ofGroup, page => page.subgroup)].map(([subgroup, listed]) => [
      subgroup && h('h3', { 'data-section': sectionOf(subgroup) }, subgroup),
      h('ul', { class: 'manual-contents' }, listed.map(pageLine)),
    ]))));

const pageLine = ({ name, title, summary }) =>
  h('li', h('a', { href: href(['manual', name]) }, h('strong', title), h('span', { class: 'muted' }, summary)));

async function results(query) {
  const hits = find((await file('text')).sections, query);
  if (hits.length === 0) {
    return card({}, emptyState({ icon: 'search', title: 'Nothing found', text: 'Try fewer or other words.' }));
  }
  const marked = text => splitAtMatches(text, query).map((piece, i) => i % 2 ? h('mark', piece) : piece);
  return [
    h('p', { class: 'muted small', role: 'status' },
      hits.length > MAX_RESULTS ? `The best ${MAX_RESULTS} of ${hits.length} sections` : plural(hits.length, 'section')),
    h('ul', { class: 'card manual-results' }, hits.slice(0, MAX_RESULTS).map(hit =>
      h('li', h('a', { href: linkTo(hit) }, marked(titleOf(hit))), h('div', { class: 'muted' }, marked(hit.excerpt))))),
  ];
}

async function pageView(view) {
  const { name } = view.params;
  const crumbs = [{ label: 'Manual', href: '#/manual' }];
  const { pages } = await file('contents');
  const position = pages.findIndex(page => page.name === name);
  if (position < 0) {
    view.root.append(pageHeader({ title: 'Page not found', crumbs }),
      emptyState({ icon: 'book', title: 'The manual has no such page',
        action: button('Show the contents', { href: '#/manual' }) }));
    return;
  }
  const { group } = pages[position];
  crumbs.push({ label: group, href: href(['manual'], { section: sectionOf(group) }) });
  const { title, html } = await file(`pages/${name}`);
  const article = prose(html);
  if (name === API_PAGE) article.append(...await reference());
  const headings = [...article.querySelectorAll('[data-section]')];
  const neighbour = (page, rel, label) => page && h('a', { class: 'card', href: href(['manual', page.name]), rel },
    h('span', { class: 'muted small' }, label), h('strong', page.title));
  view.root.append(pageHeader({ title, crumbs }), h('div', { class: 'manual-page' },
    h('div', { class: 'stack' }, article, h('nav', { class: 'manual-neighbours', 'aria-label': 'Other pages' },
      neighbour(pages[position - 1], 'prev', 'Previous'), neighbour(pages[position + 1], 'next', 'Next'))),
    headings.length > 1 && h('nav', { class: 'manual-outline', 'aria-label': 'On this page' }, h('strong', 'On this page'),
      headings.map(heading => h('a', {
        class: heading.tagName !== 'H2' && 'deeper', href: href(['manual', name], { section: heading.dataset.section }),
      }, heading.textContent)))));
  showSection(view);
}

/** Scrolls to the heading that the address names, and focuses it. If there is no such heading, the page shows its top. */
function showSection(view) {
  const headings = [...view.root.querySelectorAll('[data-section]')];
  const wanted = headings.find(heading => heading.dataset.section === view.query.section);
  if (wanted && !view.signal.aborted) {
    wanted.tabIndex = -1;
    wanted.scrollIntoView();
    wanted.focus({ preventScroll: true });
  }
}

/** Of a block with prompts and output, only the commands are copied, with the lines that continue them. */
function textToCopy(block) {
  const commands = block.querySelector('.language-console') && block.textContent.match(/(?<=^\$ )(?:.*\\\n)*.*/gm);
  return commands ? commands.join('\n') : block.textContent.trimEnd();
}

/** The HTML is the node's own rendering of files that are shipped with it. Nothing in it comes from users. */
function prose(html) {
  const article = h('article', { class: 'card prose' }, [...new DOMParser().parseFromString(html, 'text/html').body.childNodes]);
  for (const block of article.querySelectorAll('pre, table')) {
    const isCode = block.tagName === 'PRE';
    const box = h('div', { class: isCode ? 'prose-code' : 'prose-table' });
    block.replaceWith(box);
    box.append(block);
    // What scrolls sideways must be within reach of the keyboard.
    (isCode ? block : box).tabIndex = 0;
    if (isCode) box.append(copyButton(textToCopy(block), { iconOnly: true, small: true }));
  }
  article.querySelectorAll('a[href^=http]').forEach(link => Object.assign(link, { target: '_blank', rel: 'noreferrer' }));
  return article;
}
