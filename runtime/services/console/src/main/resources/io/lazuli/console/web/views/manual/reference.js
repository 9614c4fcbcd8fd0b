/** The reference of the management API, made from the node's OpenAPI document. All of it enters the page as text. */
import { api } from '../../api.js';
import { badge, h } from '../../ui/index.js';

const MAX_DEPTH = 8;
const SCOPES = {
  cloud: 'on the cloud', any: 'on anything', project: 'on the project', deployment: 'on the deployment',
  account: 'on the account', resource: 'on the resource',
};
const REVEALS = { data: ['reveals data', 'info'], secrets: ['reveals secrets', 'warn'] };

/** A heading for each service, and below it the service's operations. */
export async function reference() {
  const { paths, components } = await api.get('/openapi.json');
  const operations = Object.entries(paths).flatMap(([path, methods]) =>
    Object.entries(methods).map(([method, operation]) => ({ ...operation, method, path })));
  return [...new Set(operations.map(one => one.tags[0]))].sort().flatMap(area => [
    h('h3', { 'data-section': `api-${area}` }, area[0].toUpperCase() + area.slice(1)),
    h('div', { class: 'api-operations' },
      operations.filter(one => one.tags[0] === area).map(one => operationView(one, components.schemas))),
  ]);
}

function operationView(operation, schemas) {
  const { method, path, summary, parameters, requestBody, responses } = operation;
  const permission = operation['x-permission'];
  const reveals = REVEALS[operation['x-reveals']];
  const statuses = Object.keys(responses).filter(status => status !== 'default');
  return h('details',
    h('summary', h('code', h('strong', method.toUpperCase()), ' ', path), h('span', { class: 'muted' }, summary)),
    h('p', { class: 'api-badges' }, badge(permission === 'none' ? 'needs no token' : `needs ${permission}`),
      SCOPES[operation['x-scope']] && permission !== 'none' && badge(SCOPES[operation['x-scope']]),
      reveals && badge(...reveals), ['change', 'disclosure'].includes(operation['x-audited']) && badge('audited')),
    parameters && h('div', { class: 'prose-table', tabindex: 0 }, h('table',
      h('thead', h('tr', ['Parameter', 'In', 'Values', 'Meaning'].map(title => h('th', title)))),
      h('tbody', parameters.map(({ name, in: place, schema, description }) =>
        h('tr', h('td', h('code', name)), h('td', place), h('td', values(schema)), h('td', description)))))),
    requestBody && bodyView(['Body', requestBody.description].filter(Boolean).join(': '), requestBody.content, schemas),
    bodyView(`Answers ${statuses.join(' or ')}`, responses[statuses[0]].content, schemas));
}

function values({ type, enum: choices, minimum, maximum, default: fallback }) {
  const kind = type === 'array' ? 'string, repeated' : choices?.join(', ') ?? type;
  return [kind, minimum !== undefined && ` from ${minimum}`, maximum !== undefined && ` to ${maximum}`,
    fallback !== undefined && fallback !== '' && `; default ${fallback}`];
}

function bodyView(title, content = {}, schemas) {
  const [type, media = {}] = Object.entries(content)[0] ?? [];
  const forms = media.schema ? [outline(media.schema, schemas)]
    : Object.entries(media['x-events'] ?? {}).map(([name, schema]) => `event ${name}: ${outline(schema, schemas)}`);
  return [h('p', title, type && h('span', { class: 'muted' }, ` (${type})`)),
    forms.map(form => h('pre', { tabindex: 0 }, h('code', form)))];
}

/** A schema in the shape of its JSON. A question mark follows the name of a field that may be missing. */
function outline(schema, schemas, depth = 0) {
  const of = (inner, deeper = 0) => outline(inner, schemas, depth + deeper);
  const indent = '  '.repeat(depth);
  if (depth > MAX_DEPTH) return '…';
  if (schema.$ref) return of(schemas[schema.$ref.split('/').pop()]);
  if (schema.oneOf) return schema.oneOf.map(one => of(one)).join(' or ');
  if (schema.items) return `[${of(schema.items)}]`;
  if (schema.additionalProperties) return `{ NAME: ${of(schema.additionalProperties)} }`;
  if (!schema.properties) return schema.format === 'decimal' ? 'decimal in a string' : [schema.type ?? 'any'].flat().join(' or ');
  const fields = Object.entries(schema.properties).map(([name, field]) =>
    `${indent}  ${name}${schema.required?.includes(name) ? '' : '?'}: ${of(field, 1)}\n`);
  return fields.length === 0 ? '{}' : `{\n${fields.join('')}${indent}}`;
}
