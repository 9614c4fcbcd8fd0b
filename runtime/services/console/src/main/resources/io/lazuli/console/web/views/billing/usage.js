import { api } from '../../api.js';
import { href } from '../../links.js';
import { button, card, chart, emptyState, formatBytes, formatNumber, h, notice, pageHeader, userText } from '../../ui/index.js';
import { pagedTable } from '../../ui/paged-table.js';
import { groupKind, groupLink, groupName, monthName, reportQuery, reportToolbar, tagKeys } from './report.js';

const DAY_MILLIS = 86_400_000;
const HOUR_SECONDS = 3600;
/** Further groups share one colour. */
const MAX_COLORED_GROUPS = 7;
/** `per` is how many of the API's units make one that is shown. */
const METERS = {
  instances: { title: 'Instance time', per: HOUR_SECONDS, format: hours => `${formatNumber(hours, hours < 1 ? 3 : 1)} h` },
  storage: { title: 'Stored data', per: HOUR_SECONDS, binary: true, format: byteHours => `${formatBytes(byteHours)}-hours` },
  transactions: { title: 'Requests', per: 1, format: formatNumber },
  egress: { title: 'Data sent', per: 1, binary: true, format: formatBytes },
  ingress: { title: 'Data received', per: 1, binary: true, format: formatBytes },
};

/** Quantities are whole numbers beyond the exact range of a float, so they are added before they are scaled. */
const sum = lines => lines.reduce((total, line) => total + BigInt(line.quantity), 0n);
const quantity = (meter, lines) => Number(sum(lines)) / METERS[meter].per;
const quantityText = (meter, lines) => lines.length === 0 ? '–' : METERS[meter].format(quantity(meter, lines));
const ofMeter = (meter, lines) => lines.filter(line => line.meter === meter);

export async function showUsage(view) {
  const { signal } = view;
  view.root.append(pageHeader({
    title: 'Usage', subtitle: 'What each storage account, deployment and database has used. Days are UTC.',
  }));
  const read = per => api.get('/usage', { query: { ...reportQuery(view), per }, signal });
  // The API refuses a report of too many lines; that of the whole month is shorter.
  const byDayOrTotal = read('day').catch(async error =>
    error.status === 400 ? { ...await read('total'), undated: true } : Promise.reject(error));
  const [usage, keys] = await Promise.all([byDayOrTotal, tagKeys(signal)]);
  const month = usage.from.slice(0, 7);
  view.root.append(reportToolbar(view, { month, keys }, button('Show the bill', {
    icon: 'bill', href: href(['bills'], reportQuery(view)),
  })));
  if (usage.lines.length === 0) {
    view.root.append(card({}, emptyState({
      icon: 'chart', title: `Nothing was counted in ${monthName(month)}`,
      text: 'Instances, stored data, requests and traffic count as usage.',
    })));
    return;
  }
  const groups = [...Map.groupBy(usage.lines, line => line.group)].map(([name, lines]) => ({ name, lines }))
    .sort((a, b) => a.name.localeCompare(b.name));
  view.root.append(
    usage.undated ? notice({}, 'There are too many owners for charts by day. Choose one below, or split by a tag.')
      : charts(usage, groups, signal),
    groupsCard(view, usage, groups));
  if (view.query.for) view.root.append(detailsCard(view, usage));
}

function charts(usage, groups, signal) {
  const days = [];
  for (let millis = Date.parse(usage.from); millis <= Date.parse(usage.to); millis += DAY_MILLIS) days.push(millis);
  const totals = Object.fromEntries(Object.keys(METERS).map(meter => [meter, quantity(meter, ofMeter(meter, usage.lines))]));
  const meters = Object.keys(METERS).filter(meter => totals[meter] > 0);
  // A group has one colour in all charts. Those with the largest part of any meter get their own.
  const weight = ({ lines }) => Math.max(...meters.map(meter => quantity(meter, ofMeter(meter, lines)) / totals[meter]));
  const ranked = groups.map(group => ({ ...group, weight: weight(group) })).sort((a, b) => b.weight - a.weight);
  const all = [
    ...ranked.slice(0, MAX_COLORED_GROUPS)
      .map(({ name, lines }, i) => ({ label: groupName(name, usage.by), color: `--series-${i + 1}`, lines })),
    { label: 'Others', color: '--muted', lines: ranked.slice(MAX_COLORED_GROUPS).flatMap(group => group.lines) },
  ];
  return h('div', { class: 'usage-charts' }, meters.map(meter => {
    const { title, format, binary } = METERS[meter];
    const series = all.map(one => ({ ...one, lines: ofMeter(meter, one.lines) })).filter(one => one.lines.length > 0);
    const values = series.map(({ lines }) => Map.groupBy(lines, line => Date.parse(line.start)))
      .map(byDay => days.map(day => quantity(meter, byDay.get(day) ?? [])));
    // Drawn in KiB, MiB and so on, the axis gets round marks.
    const unit = binary ? 1024 ** Math.floor(Math.log2(Math.max(1, ...values.flat())) / 10) : 1;
    return card({ title, actions: h('span', { class: 'usage-total' }, format(totals[meter])) }, chart({
      label: `${title} by day`, kind: 'bars', utc: true, height: 160, series, signal,
      data: [days, ...values.map(own => own.map(value => value / unit))], format: value => format(value * unit),
      formatX: millis => new Date(millis).toISOString().slice(0, 10),
    }));
  }));
}

const groupsCard = (view, { by }, rows) => card({
  title: `By ${groupKind(view, by).toLowerCase()}`, flush: true,
}, pagedTable(view, {
  label: 'Usage', rows,
  columns: [
    { title: groupKind(view, by), cell: ({ name }) => groupLink(name, by) },
    ...Object.entries(METERS).map(([meter, { title }]) =>
      ({ title, align: 'right', class: 'nowrap', cell: ({ lines }) => quantityText(meter, ofMeter(meter, lines)) })),
  ],
}));

function detailsCard(view, usage) {
  const known = usage.lines.filter(line => METERS[line.meter]);
  const rows = [...Map.groupBy(known, line => `${line.meter} ${line.resource} ${line.variant}`)]
    .sort(([a], [b]) => a.localeCompare(b)).map(([, lines]) => ({ ...lines[0], lines }));
  return card({ title: 'In detail', flush: true }, pagedTable(view, {
    label: 'Usage in detail', rows, param: 'lines',
    columns: [
      { title: 'Meter', cell: ({ meter }) => METERS[meter].title },
      { title: 'Of', cell: ({ resource }) => userText(resource) },
      { title: 'Kind', cell: ({ meter, variant }) => meter === 'instances' ? `${variant} MiB` : variant || '–' },
      { title: 'Quantity', align: 'right', cell: ({ meter, lines }) => quantityText(meter, lines) },
    ],
  }));
}
