import { existsSync, mkdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { CibError, fromSystemError } from '../../../cib/result/error.js';
import { userDirectory } from '../../../lib/command/crm-conf.js';
import { listDirectory } from '../../../lib/os/fs/read.js';
import { readPlainText } from '../../../lib/os/fs/text.js';
import { writeDurably } from '../../../lib/os/fs/write.js';
import { list, maybe, object, text } from '../../../lib/shape/shape.js';
import { choice, many, optional, sequence, word } from '../../grammar/argument.js';
import { found, fromSources, withWords } from '../../grammar/expectation.js';
import { optionsAnd } from '../../grammar/options.js';
import { type CommandResult, command } from '../../level.js';
import { failure, linesText, unconfirmed } from '../../result.js';
import type { Session } from '../../session.js';
import { generate } from '../../templates/generate.js';
import { level } from '../define.js';
import { forceOption } from '../shared-options.js';

/** Each session's current configuration. */
const loaded = new WeakMap<Session, string>();

const directoryOf = ({ env }: Session): string => join(userDirectory(env), 'crmconf');

const templateDirectory = async (session: Session): Promise<string> =>
  join((await session.preferences()).get('path.sharedir'), 'templates');

const CONFIGURATION = fromSources('<config>', ({ session }) => listDirectory(directoryOf(session)));
const TEMPLATE = found('<template>', async ({ session }) => listDirectory(await templateDirectory(session)));

const pathOf = (session: Session, name: string): string => {
  if (!/^[\w-][\w.-]*$/.test(name)) throw new CibError('EINVAL', `${name}: bad filename`);
  return join(directoryOf(session), name);
};

/**
 * The named configuration, or else the loaded one.
 * @throws CibError if there is none
 */
function resolveConfigName(session: Session, name: string | undefined): string {
  const wanted = name ?? loaded.get(session);
  if (wanted === undefined) throw new CibError('EINVAL', 'please load a config first');
  if (!existsSync(pathOf(session, wanted))) throw new CibError('ENOENT', `${wanted}: no such config`);
  return wanted;
}

const NEW = command({
  name: 'new',
  summary: 'Create a configuration from templates',
  help:
    'Creates a text file with parameters to fill in; `params` presets them. Required templates are included ' +
    'automatically. The name defaults to that of the template. None are built in: they are read from ' +
    '`templates` in the directory that the option path.sharedir names.',
  examples: ['new vip virtual-ip params ip=10.0.0.1', 'new web apache filesystem'],
  effect: 'local',
  grammar: {
    ...sequence({ name: word(TEMPLATE), words: many(word(withWords(TEMPLATE, 'params'))) }),
    usage: '[<config>] <template> [<template> ...] [params <name>=<value> ...]',
  },
  skill: 'administrator',
  async run({ name, words }, session) {
    const at = words.indexOf('params');
    const given = at < 0 ? words : words.slice(0, at);
    const parameters = Object.fromEntries((at < 0 ? [] : words.slice(at + 1)).map(parseParameter));
    const templates = given.length > 0 ? given : [name];
    const config = given.length > 0 ? name : freeName(session, name);
    if (existsSync(pathOf(session, config))) throw new CibError('EEXIST', `config ${config} exists; delete it first`);
    const directory = await templateDirectory(session);
    const load = (template: string) => {
      try {
        return readPlainText(join(directory, template));
      } catch (error) {
        throw fromSystemError(error, `${template}: no such template`);
      }
    };
    const { instantiate } = await import('../../templates/instantiate.js');
    const text = instantiate(config, templates, parameters, load, (template) =>
      session.say('info', `pulling in template ${template}`),
    );
    mkdirSync(directoryOf(session), { recursive: true });
    writeDurably(pathOf(session, config), text);
    loaded.set(session, config);
    return undefined;
  },
});

function parseParameter(text: string): [string, string] {
  const [, name, value] = /^([^=]+)=(.*)$/.exec(text) ?? [];
  if (name === undefined || value === undefined) throw new CibError('EINVAL', `Expected <name>=<value>, got '${text}'`);
  return [name, value];
}

function freeName(session: Session, template: string): string {
  for (let count = 0; ; count++)
    if (!existsSync(pathOf(session, `${template}-${count}`))) return `${template}-${count}`;
}

const LOAD = command({
  name: 'load',
  summary: 'Load a configuration as the current one',
  help: 'Without a name, unloads the current configuration.',
  effect: 'local',
  grammar: optional(word(CONFIGURATION)),
  skill: 'administrator',
  run(name, session) {
    if (name === undefined) loaded.delete(session);
    else loaded.set(session, resolveConfigName(session, name));
  },
});

const EDIT = command({
  name: 'edit',
  summary: 'Fill in a configuration in an editor',
  effect: 'local',
  grammar: optional(word(CONFIGURATION)),
  skill: 'administrator',
  async run(given, session) {
    const path = pathOf(session, resolveConfigName(session, given));
    const { editText } = await import('../../terminal/edit.js');
    const edited = await editText(session, readPlainText(path), 'configuration', () => {});
    if (edited === undefined) return { failed: true };
    writeDurably(path, edited);
    return undefined;
  },
});

const DELETE = command({
  name: 'delete',
  summary: 'Delete a configuration',
  effect: 'local',
  grammar: optionsAnd({ force: forceOption('also delete the configuration in use') }, word(CONFIGURATION)),
  skill: 'administrator',
  async run({ input: name, options: { force } }, session) {
    const config = resolveConfigName(session, name);
    if (loaded.get(session) === config) {
      const question = `Config ${config} is currently in use. Do you really want to delete it?`;
      if (!force && !session.options.force && !(await session.ask(question))) return unconfirmed(session);
      loaded.delete(session);
    }
    rmSync(pathOf(session, config));
    return undefined;
  },
});

const LIST = command({
  name: 'list',
  summary: 'List templates and configurations',
  effect: 'reads',
  grammar: optional(choice('templates', 'configs')),
  async run(which, session) {
    const templates = listDirectory(await templateDirectory(session));
    const configs = listDirectory(directoryOf(session));
    return {
      value: which === 'templates' ? { templates } : which === 'configs' ? { configs } : { templates, configs },
    };
  },
  output: object({ templates: maybe(list('template', text())), configs: maybe(list('config', text())) }),
  render: {
    text({ templates, configs }: { templates?: string[]; configs?: string[] }) {
      if (!templates || !configs) return linesText(templates ?? configs ?? []);
      return `Templates:\n${linesText(templates)}\nConfigurations:\n${linesText(configs)}`;
    },
  },
});

/** Generates a configuration's crm syntax, and reports any problems. */
function generateConfig(session: Session, name: string): string {
  const { text, problems } = generate(readPlainText(pathOf(session, name)));
  for (const problem of problems) session.say(problem.level, `${name}:${problem.line}: ${problem.text}`);
  return text;
}

const SHOW = command({
  name: 'show',
  summary: 'Show the crm syntax that a configuration generates',
  effect: 'reads',
  printsData: true,
  grammar: optional(word(CONFIGURATION)),
  run(given, session): CommandResult<string> {
    const text = generateConfig(session, resolveConfigName(session, given));
    return text === '' ? { failed: true } : { value: `${text}\n` };
  },
  output: text('Commands, in crm syntax'),
});

const APPLY = command({
  name: 'apply',
  summary: 'Apply a configuration as staged edits',
  help: 'Replaces the whole configuration, or adds to it with `update`. Takes effect at the next commit.',
  examples: ['apply update vip'],
  effect: 'edits',
  grammar: sequence({
    method: {
      usage: '[replace|update]',
      read: (reader) => reader.keyword('replace', 'update') as 'replace' | 'update' | undefined,
    },
    name: optional(word(CONFIGURATION)),
  }),
  skill: 'administrator',
  async run({ method = 'replace', name }, session) {
    const text = generateConfig(session, resolveConfigName(session, name));
    if (text === '') return failure();
    const [workspace, { readStatements, unlessForced }, { update }] = await Promise.all([
      session.workspace(),
      import('../configure/statements.js'),
      import('../../../lib/editing/edits.js'),
    ]);
    const question = 'This operation will erase all changes. Do you want to proceed?';
    if (method === 'replace' && workspace.isChanged && session.canAsk && !(await session.ask(question))) {
      return { failed: true };
    }
    const replacedObjects = method === 'replace' ? workspace.objects.filter(({ kind }) => kind.name !== 'node') : [];
    const remark = (message: string) => session.say('info', message);
    const drafts = await readStatements(session, workspace, text, { replaces: method === 'replace' });
    update(workspace, drafts, replacedObjects, remark, method === 'update', unlessForced(session));
    return undefined;
  },
});

export const TEMPLATE_LEVEL = level({
  name: 'template',
  summary: 'Configuration templates',
  help:
    'A template is a configuration fragment with parameters. Create a configuration from templates, fill in the ' +
    'parameters, review and apply it, then commit.',
  entries: [NEW, LOAD, EDIT, DELETE, LIST, SHOW, APPLY],
});
