/** The container images that the cloud stores. */
import { api } from '../../api.js';
import { poll } from '../../live.js';
import { badge, button, card, emptyState, formatBytes, h, pageHeader, patch, troubleBox } from '../../ui/index.js';
import { pagedTable } from '../../ui/paged-table.js';
import { deploymentHref, imageName } from '../deployments/parts.js';

const POLL_MILLIS = 15000;

export const routes = { '/images': showImages };

const standing = ({ current, versions }) => current ? badge('Live', 'info')
  : h('span', { class: 'muted small' }, versions.length ? `in version ${versions.join(', ')}` : 'in a run');

const user = use => h('div',
  h('a', { href: deploymentHref(use.deployment, use.current ? {} : { tab: 'history' }) }, use.deployment), ' ', standing(use));

const damage = () => h('div', badge('Damaged', 'bad'), h('span', { class: 'muted small' }, ' Deploy it again to repair it.'));

async function showImages(view) {
  const list = pagedTable(view, {
    label: 'Images', key: ({ reference, digest, architectures }) => `${reference} ${digest} ${architectures}`, param: 'images',
    empty: emptyState({
      icon: 'layers', title: 'No images yet', action: button('Read how to deploy one', { href: '#/manual/images' }),
      text: 'The cloud stores a container image while a version or a run of a deployment needs it.',
    }),
    columns: [
      { title: 'Image', class: 'wide', cell: image => h('div', imageName(image), image.damaged && damage()) },
      { title: 'Used by', class: 'nowrap', cell: ({ uses }) => h('div', uses.map(user)) },
      { title: 'Processors', cell: ({ architectures }) => architectures.join(', ') },
      { title: 'Size', align: 'right', cell: ({ sizeBytes }) => formatBytes(sizeBytes) },
    ],
  });
  const [total, trouble] = [h('span'), troubleBox()];
  await poll(async () => {
    const { images, sizeBytes } = await api.get('/images', { signal: view.signal });
    list.update(images);
    patch(total, images.length > 0 && `${formatBytes(sizeBytes)} in all. A layer that images share counts once.`);
    patch(trouble);
  }, { signal: view.signal, everyMillis: POLL_MILLIS, onError: trouble.show });
  view.root.append(pageHeader({ title: 'Images', subtitle: total }), trouble, card({ flush: true }, list));
}
