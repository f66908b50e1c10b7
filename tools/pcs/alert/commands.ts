import { sectionEntries, sectionIn } from '../../../cib/view/view.js';
import { Element } from '../../../cib/xml/element.js';
import type { ConfigurationEditor } from '../../../lib/editing/workspace.js';
import { type Noun, type OutputFormat, type PcsCommand, type PcsResult, withoutArguments } from '../cli/command.js';
import type { PcsContext } from '../cli/context.js';
import { CommandLineError } from '../cli/errors.js';
import { deprecatedAlias } from '../cli/older.js';
import { argsAfter, byKeyword, pairs, pairsOf } from '../cli/words.js';
import { searchProblem } from '../editing/elements.js';
import { freeId, sanitizeId, setValues } from '../editing/nvset.js';
import { jsonText } from '../output/json.js';
import { missingOptions } from '../output/messages.js';
import { checkIdFully } from '../validation/ids.js';
import { alertCommands, alertData, alertLines, legacyAlertData } from './show.js';

const FORMATS: readonly OutputFormat[] = ['cmd', 'json'];
const OPTIONS = '[options <option>=<value>...] [meta <meta-option>=<value>...]';

const config: PcsCommand = {
  syntax: '[--output-format text|cmd|json]',
  help: 'Show the configured alerts and their recipients.',
  options: ['f'],
  formats: FORMATS,
  run: withoutArguments(async (context): Promise<PcsResult> => {
    const alerts = sectionEntries((await context.workspace()).cib, 'alerts', 'alert').map(alertData);
    return {
      text: () => alerts.flatMap(alertLines),
      cmd: () => alerts.flatMap((alert) => alertCommands(alert, context.reports)),
      json: () => ({ alerts }),
      pretty: true,
    };
  }),
};

/** The arguments of an alert or recipient: its XML attributes, instance attributes and meta-attributes. */
interface Details {
  readonly own: ReadonlyMap<string, string>;
  readonly options: ReadonlyMap<string, string>;
  readonly meta: ReadonlyMap<string, string>;
}

function parseDetails(words: readonly string[], known: readonly string[]): Details {
  const groups = byKeyword(words, ['options', 'meta']);
  const pairsAfter = (keyword: string): Map<string, string> => pairs(argsAfter(groups, keyword));
  return { own: pairsOf(argsAfter(groups, ''), known), options: pairsAfter('options'), meta: pairsAfter('meta') };
}

function setDetails(editor: ConfigurationEditor, element: Element, { own, options, meta }: Details): void {
  const description = own.get('description');
  if (description) element.set('description', description);
  else if (description === '') element.unset('description');
  setValues(editor, element, 'instance_attributes', options, 'first');
  setValues(editor, element, 'meta_attributes', meta, 'first');
}

/**
 * An alert or recipient.
 * @throws Refused if there is none
 */
function requireElement({ reports }: PcsContext, cib: Element, id: string, name: 'alert' | 'recipient'): Element {
  const alerts = sectionIn(cib, 'alerts');
  const element = [...(alerts?.walk() ?? [])].find((each) => each.name === name && each.id === id);
  if (!element) reports.error(searchProblem(cib, id, alerts, name));
  reports.check('');
  return element as Element;
}

const create: PcsCommand = {
  syntax: `path=<path> [id=<alert-id>] [description=<description>] ${OPTIONS}`,
  help: 'Create an alert that runs the agent at the given path on cluster events.',
  options: ['f'],
  async run(words, context) {
    if (words.length === 0) throw new CommandLineError();
    const details = parseDetails(words, ['id', 'description', 'path']);
    const id = details.own.get('id');
    const path = details.own.get('path');
    const workspace = await context.workspace();
    if (!path) context.reports.error(missingOptions(['path']));
    if (id) checkIdFully(context.reports, workspace.cib, id, 'alert-id');
    context.reports.check();
    await context.commitEdit(workspace, (editor) => {
      const created = new Element('alert', { id: id || freeId(editor, 'alert'), path: path ?? '' });
      setDetails(editor, editor.section('alerts').append(created), details);
      return [created.id ?? ''];
    });
  },
};

const update: PcsCommand = {
  syntax: `<alert-id> [path=<path>] [description=<description>] ${OPTIONS}`,
  help: 'Change an alert. An empty value removes an option.',
  options: ['f'],
  async run([id, ...words], context) {
    if (id === undefined) throw new CommandLineError();
    const details = parseDetails(words, ['description', 'path']);
    await context.edit((editor) => {
      const alert = requireElement(context, editor.cib, id, 'alert');
      const path = details.own.get('path');
      if (path) alert.set('path', path);
      setDetails(editor, alert, details);
      return [id];
    });
  },
};

const removeCommand = (name: 'alert' | 'recipient', syntax: string, help: string): PcsCommand => ({
  syntax,
  help,
  options: ['f'],
  async run(words, context) {
    if (words.length === 0) throw new CommandLineError();
    await context.edit((editor) => {
      const alerts = sectionIn(editor.cib, 'alerts');
      for (const id of words) {
        const element = [...(alerts?.walk() ?? [])].find((each) => each.name === name && each.id === id);
        if (element) element.remove();
        else context.reports.error(searchProblem(editor.cib, id, alerts, name));
      }
      context.reports.check();
    });
  },
});

/** Recipient values must be unique within an alert. */
function checkValue({ reports }: PcsContext, alert: Element, value: string, id: string): void {
  const duplicates = alert.elements('recipient').filter((each) => each.get('value') === value && each.id !== id);
  if (duplicates.length > 0) reports.forceableError(`Recipient '${value}' in alert '${alert.id}' already exists`);
}

const addRecipient: PcsCommand = {
  syntax: `<alert-id> value=<recipient-value> [id=<recipient-id>] [description=<description>] ${OPTIONS}`,
  help: 'Add a recipient to an alert.',
  options: ['f', 'force'],
  async run([alertId, ...words], context) {
    if (alertId === undefined || words.length === 0) throw new CommandLineError();
    const details = parseDetails(words, ['description', 'id', 'value']);
    const id = details.own.get('id');
    const value = details.own.get('value');
    await context.edit((editor) => {
      const alert = requireElement(context, editor.cib, alertId, 'alert');
      if (value) checkValue(context, alert, value, id ?? '');
      else context.reports.error(missingOptions(['value']));
      if (id) checkIdFully(context.reports, editor.cib, id, 'recipient-id');
      context.reports.check();
      const created = new Element('recipient', {
        id: id || freeId(editor, sanitizeId(`${alertId}-recipient`)),
        value: value ?? '',
      });
      setDetails(editor, alert.append(created), details);
      return [alertId];
    });
  },
};

const updateRecipient: PcsCommand = {
  syntax: `<recipient-id> [value=<recipient-value>] [description=<description>] ${OPTIONS}`,
  help: 'Change a recipient of an alert.',
  options: ['f', 'force'],
  async run([id, ...words], context) {
    if (id === undefined) throw new CommandLineError();
    const details = parseDetails(words, ['description', 'value']);
    const value = details.own.get('value');
    await context.edit((editor) => {
      const recipient = requireElement(context, editor.cib, id, 'recipient');
      if (value) checkValue(context, recipient.parent as Element, value, id);
      else if (value === '') context.reports.error("Recipient value '' is not valid.");
      context.reports.check();
      if (value) recipient.set('value', value);
      setDetails(editor, recipient, details);
      return [recipient.parent?.id ?? ''];
    });
  },
};

const remove = removeCommand('alert', '<alert-id> ...', 'Remove alerts.');
const removeRecipient = removeCommand('recipient', '<recipient-id> ...', 'Remove recipients of alerts.');

export const ALERT: Noun = {
  otherwise: 'config',
  commands: {
    config,
    show: deprecatedAlias('alert config', config),
    create,
    update,
    delete: remove,
    remove,
    recipient: {
      commands: { add: addRecipient, update: updateRecipient, delete: removeRecipient, remove: removeRecipient },
    },
    get_all_alerts: {
      help: 'Show alerts as JSON, in the legacy format.',
      hidden: true,
      options: ['f'],
      run: withoutArguments(async (context): Promise<PcsResult> => {
        const alerts = sectionEntries((await context.workspace()).cib, 'alerts', 'alert');
        return { text: () => [jsonText(alerts.map(legacyAlertData))] };
      }),
    },
  },
};
