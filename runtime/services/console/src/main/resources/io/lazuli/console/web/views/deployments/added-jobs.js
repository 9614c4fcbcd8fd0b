/** The dialogs that add a job to a deployment and remove it. */
import { api, path } from '../../api.js';
import { confirmDestroy, field, formDialog, toast } from '../../ui/index.js';
import { moreOptions } from './changes.js';

const MINUTE_MILLIS = 60_000;
const WORD = /(?:'[^']*'|"[^"]*"|[^\s'"])+/g;
const QUOTED = /'([^']*)'|"([^"]*)"/g;
/** Outside quotes, these would need the shell that a job does not have. */
const SHELL_SYNTAX = /[|&;<>$`\\]/;

const quote = word => /^[\w@%+=:,./-]+$/.test(word) ? word : `'${word.replaceAll("'", `'"'"'`)}'`;

/** The words as a shell, or the dialog, takes them. */
export const commandLine = words => words.map(quote).join(' ');

function splitWords(line) {
  const bare = line.replace(QUOTED, '');
  if (/['"]/.test(bare)) throw new Error('A quote in the command is not closed.');
  if (SHELL_SYNTAX.test(bare)) {
    throw new Error(`No shell reads the command. For ${bare.match(SHELL_SYNTAX)[0]} write it as: sh -c 'COMMAND'`);
  }
  return (line.match(WORD) ?? []).map(word => word.replace(QUOTED, '$1$2'));
}

export function addJob(live) {
  const { roles } = live.deployment;
  const usual = roles.find(({ name }) => name === 'web') ?? roles.find(({ kind }) => kind === 'web')
    ?? roles.find(({ kind }) => kind !== 'job') ?? roles[0];
  return formDialog({
    title: 'Add a job', submit: 'Add',
    fields: [
      field({ label: 'Name', name: 'name', required: true, autofocus: true, placeholder: 'nightly' }),
      field({
        label: 'Command', name: 'command', required: true, mono: true, placeholder: 'python manage.py cleanup',
        hint: 'A program and its arguments. Quotes keep spaces in an argument.',
      }),
      field({
        label: 'Schedule (optional)', name: 'schedule', mono: true,
        hint: 'Such as 0 3 * * * for 03:00 every day, or @hourly. Without one it runs only by hand.',
      }),
      field({ label: 'Time zone', name: 'timeZone', value: 'UTC', required: true, hint: 'Such as Europe/Berlin.' }),
      field({
        label: 'Role', name: 'role', options: roles.map(({ name }) => name), value: usual.name,
        hint: 'The job gets its code, settings and volumes.',
      }),
      moreOptions('More options',
        field({ label: 'Timeout in minutes', name: 'minutes', type: 'number', min: 1, placeholder: 'None' }),
        field({ label: 'Retries', name: 'retries', type: 'number', min: 0, placeholder: '0' }),
        roles.some(({ image }) => image)
          && field({ label: 'Skip the entrypoint of the image', name: 'skipsEntrypoint', type: 'checkbox' })),
    ],
    async onsubmit({ name, command, schedule, timeZone, role, minutes, retries, skipsEntrypoint }) {
      const added = await api.put(live.base + path`/jobs/${name.trim()}`, {
        command: splitWords(command), role, schedule: schedule.trim() || null, timeZone, skipsEntrypoint,
        retries: Number(retries), timeoutMillis: minutes ? minutes * MINUTE_MILLIS : null,
      });
      toast(`Added the job ${added.role}.`);
    },
  });
}

export const removeJob = (live, job) => confirmDestroy({
  title: 'Remove the job?', names: [job], submit: 'Remove job', text: 'Its schedule ends, and its runs are stopped.',
  recovery: 'You can add it again.',
  async action() {
    await api.delete(live.base + path`/jobs/${job}`);
    toast(`Removed the job ${job}.`);
  },
});
