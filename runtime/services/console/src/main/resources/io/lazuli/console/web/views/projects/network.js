/** Who may reach what in one project. */
import { api } from '../../api.js';
import { badge, card, emptyState, facts, h, notice, patch } from '../../ui/index.js';
import { pagedTable } from '../../ui/paged-table.js';

const HTTP_PORT = 80;
const EGRESS = { all: 'All that is not closed', none: 'Nothing' };
const SHARED = 'Its code shares the network of the nodes, so rules hold only for its images. Its other roles reach the'
  + " nodes' ports and all instances on that network, and code there reaches them without their sign-in.";

export const networkBadge = ({ network }) => network ? badge('Own network', 'ok') : badge('Shared network');

const codes = texts => texts.map((text, index) => [index > 0 && ', ', h('code', { class: 'wrap' }, text)]);
const clients = networks => networks.length > 0 ? codes(networks) : 'Everybody';
const address = ({ host, port }) => `${host}:${port}`;
const detail = (...parts) => h('div', { class: 'muted small' }, parts);

/** One row for each port. A shared port that its role has lost is listed too, because it opens again if the port comes back. */
function portsOf({ name, roles, shared }) {
  const declared = roles.flatMap(({ deployment, host, web, clientNetworks, ports, published, anyPort }) => [
    ...anyPort ? [{ host, port: '*', label: 'Any', projects: [`Only the deployment ${deployment}`] }] : [],
    ...web === 'none' ? [] : [{ host, port: HTTP_PORT, label: 'HTTP', outside: web === 'public' && { clientNetworks } }],
    ...Object.entries(ports).map(([label, port]) => ({ host, port, label, outside: published.find(one => one.name === label) })),
  ]);
  const rows = new Map([...shared.map(one => ({ ...one, label: 'Not declared' })), ...declared].map(row => [address(row), row]));
  return [...rows.keys()].sort().map(key =>
    ({ projects: [name, ...shared.filter(one => address(one) === key).map(one => one.with)], ...rows.get(key) }));
}

const fromOutside = ({ outside }) => !outside ? badge('Private', 'ok') : [
  clients(outside.clientNetworks),
  detail(outside.port ? `At the public port ${outside.port}` : 'At the gateway', outside.tlsHost && `, TLS as ${outside.tlsHost}`,
    outside.proxyProtocol > 0 && `, PROXY v${outside.proxyProtocol}`),
];

const publicPortsOf = ({ publicPorts: granted }, { publicPorts: open }) => !granted ? (open.length > 0 ? codes(open) : 'None')
  : [codes(granted), detail('Granted to it alone', open.length > 0 && `. Open to all projects: ${open.join(', ')}`)];

const rulesOf = (project, cloud) => facts([
  ['Egress', EGRESS[project.egress[0]] ?? ['Only ', codes(project.egress)]],
  ['Closed', ['The nodes, other projects, metadata services', cloud.closed.length > 0 && [', ', codes(cloud.closed)],
    detail(`Metadata services: ${cloud.metadataServices.join(', ')}`)]],
  ['Opened to it', project.opened.length > 0 ? codes(project.opened) : 'Nothing'],
  ['Shared with it', project.received.length > 0 ? codes(project.received.map(address)) : 'Nothing'],
  ['Ports it may publish', publicPortsOf(project, cloud)],
]);

/** Gives the cards, and `read(project)`, which fills them. */
export function networkCards(view) {
  const rules = h('div');
  const ports = pagedTable(view, {
    label: 'Who reaches its roles', param: 'ports', key: address, empty: emptyState({ icon: 'link', title: 'No role listens' }),
    columns: [
      { title: 'Private address', cell: row => codes([address(row)]) },
      { title: 'Port', cell: ({ label }) => label },
      { title: 'Projects', cell: ({ projects }) => projects.join(', ') },
      { title: 'From outside', cell: fromOutside },
    ],
  });
  const reach = card({ title: 'What its code reaches', subtitle: "The command 'lazuli network' changes the rules." }, rules);
  const reached = card({ title: 'Who reaches its roles', flush: true }, ports);

  async function read({ name, network }) {
    const cloud = await api.get('/network', { query: { project: name }, signal: view.signal });
    // A reader of single deployments is not told the rules.
    const project = cloud.projects[0];
    reach.hidden = network && !project;
    reached.hidden = !project || (!network && project.roles.length === 0);
    patch(rules, !network && notice({}, SHARED), project && rulesOf(project, cloud));
    ports.update(project ? portsOf(project) : []);
  }

  return { cards: [reach, reached], read };
}
