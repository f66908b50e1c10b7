import { sectionEntries } from '../../../cib/view/view.js';
import { Element } from '../../../cib/xml/element.js';
import { nodeNamesIn } from '../../../lib/editing/edits.js';
import { type Noun, type PcsCommand, type PcsResult, withoutArguments } from '../cli/command.js';
import type { PcsContext } from '../cli/context.js';
import { CommandLineError, Refused } from '../cli/errors.js';
import { warnOfOlderWords } from '../cli/older.js';
import { byKeyword, pair, pairsOf } from '../cli/words.js';
import { findElement } from '../editing/elements.js';
import { freeId, sanitizeId } from '../editing/nvset.js';
import { missingNode } from '../node/edit.js';
import { alreadyExists, idProblems, missingOptions, wrongValue } from '../output/messages.js';
import { listed } from '../output/text.js';
import { findResources } from '../resource/find.js';
import { warnIfInvalidPattern } from '../validation/forms.js';
import { isInteger } from '../validation/values.js';
import { isFenceDevice } from './find.js';
import { levelCommands, levelLines, levelsData } from './topology.js';

/** A fencing level's target, as XML attributes. */
type Target = ReadonlyMap<string, string>;

const TARGETS: Readonly<Record<string, (value: string) => Target>> = {
  '': (value) => new Map([['target', value]]),
  node: (value) => new Map([['target', value]]),
  regexp: (value) => new Map([['target-pattern', value]]),
  attrib(value) {
    const [name, expected] = pair(value);
    return new Map([
      ['target-attribute', name],
      ['target-value', expected],
    ]);
  },
};

/**
 * `node1`, `regexp%node\d`, `attrib%rack=1`.
 * @throws CommandLineError
 */
function parseTarget(word: string): Target {
  const at = word.indexOf('%');
  const type = at < 0 ? '' : word.slice(0, at);
  if (Object.hasOwn(TARGETS, type)) return (TARGETS[type] as (value: string) => Target)(word.slice(at + 1));
  throw new CommandLineError(`'${type}' is not an allowed type for '${word}', use attrib, node, regexp`);
}

/** Up to pcs 0.11, commas could separate devices. */
function parseDevices({ reports }: PcsContext, words: readonly string[]): string[] {
  const devices = words.flatMap((word) => word.split(','));
  if (devices.length > words.length) warnOfOlderWords(reports, words, devices);
  return devices;
}

const fencingLevels = (cib: Element): Element[] => sectionEntries(cib, 'fencing-topology', 'fencing-level');

interface LevelFilter {
  readonly index?: string | undefined;
  readonly target?: Target | undefined;
  readonly devices?: readonly string[] | undefined;
}

const matches =
  ({ index, target, devices }: LevelFilter) =>
  (level: Element): boolean =>
    (!index || level.get('index') === index) &&
    (!devices || level.get('devices') === devices.join(',')) &&
    [...(target ?? [])].every(([name, value]) => level.get(name) === value);

const targetText = (target: Target): string => [...target.values()].join('=');

/** Reports ids that do not name a fence device. */
function checkDevices({ reports }: PcsContext, cib: Element, devices: readonly string[], forceable = true): void {
  if (devices.length === 0) reports.error(missingOptions(['stonith devices']));
  const unknown = devices.filter((id) => {
    const problems = idProblems(id, 'device id');
    for (const problem of problems) reports.error(problem);
    return problems.length === 0 && !isFenceDevice(findElement(cib, id));
  });
  if (unknown.length === 0) return;
  const text = `Stonith resource(s) ${listed(unknown)} do not exist`;
  if (forceable) reports.forceableError(text);
  else reports.error(text);
}

const add: PcsCommand = {
  syntax: '<level> <target> <stonith id> [<stonith id>]... [id=<id>]',
  help:
    'Add a fencing level. It is tried if lower levels fail, and all its devices must succeed. The target is a ' +
    'node, regexp%<pattern> or attrib%<name>=<value>.',
  options: ['f', 'force'],
  async run([index, word, ...rest], context) {
    if (index === undefined || word === undefined || rest.length === 0) throw new CommandLineError();
    const { reports } = context;
    const id = pairsOf(
      rest.filter((each) => each.includes('=')),
      ['id'],
    ).get('id');
    const devices = parseDevices(
      context,
      rest.filter((each) => !each.includes('=')),
    );
    const target = parseTarget(word);
    const workspace = await context.workspace();
    const { cib } = workspace;
    if (!findResources(cib, devices).every(isFenceDevice)) throw new Refused('This command does not accept resources.');
    if (id && findElement(cib, id)) reports.error(alreadyExists(id));
    if (id !== undefined) for (const problem of idProblems(id, 'fencing level id')) reports.error(problem);
    if (!isInteger(index, 1, 9)) reports.error(wrongValue('level', index, '1..9'));
    const node = target.get('target');
    if (node !== undefined && !nodeNamesIn(cib).includes(node)) reports.forceableError(missingNode(node));
    warnIfInvalidPattern(reports, target.get('target-pattern'));
    checkDevices(context, cib, devices);
    reports.check();
    if (fencingLevels(cib).some(matches({ index, target, devices }))) {
      reports.error(
        `Fencing level for '${targetText(target)}' at level '${index}' with device(s) ${listed(devices)} already exists`,
      );
    }
    reports.check();
    await context.commitEdit(workspace, (editor) => {
      const label = [...target.values()][0];
      const element = new Element('fencing-level', {
        id: id || freeId(editor, sanitizeId(`fl-${label}-${index}`)),
        index,
        devices: devices.join(','),
        ...Object.fromEntries(target),
      });
      editor.section('fencing-topology').append(element);
      return [element.id ?? ''];
    });
  },
};

/**
 * `[target <target>] [stonith <stonith id>...]`
 * @throws CommandLineError
 */
function parseFilter(context: PcsContext, words: readonly string[]): Pick<LevelFilter, 'target' | 'devices'> {
  const groups = byKeyword(words, ['target', 'stonith'], false);
  const targets = groups.get('target')?.flat();
  const devices = groups.get('stonith')?.flat();
  if (targets && targets.length > 1) throw new CommandLineError('At most one target can be specified');
  const target = targets?.[0] === undefined ? undefined : parseTarget(targets[0]);
  const empty = [...groups].filter(([, lists]) => lists.flat().length === 0).map(([keyword]) => `'${keyword}'`);
  if (empty.length > 0) throw new CommandLineError(`Missing value after ${empty.sort().reverse().join(' and ')}`);
  return { target, devices: devices && parseDevices(context, devices) };
}

const lacksKeyword = ([first]: readonly string[]): boolean =>
  first !== undefined && first !== 'target' && first !== 'stonith';

/** The readings of `[<target>] [<stonith id>...]`, the syntax up to pcs 0.11: with a target, and without one. */
function parseOlderFilter(context: PcsContext, [first = '', ...rest]: readonly string[]): LevelFilter[] {
  // No release accepted a mixture of the two syntaxes.
  if (rest.includes('target') || rest.includes('stonith')) throw new CommandLineError();
  context.reports.deprecation("Older syntax: put 'target' before the target, and 'stonith' before the devices");
  const devices = parseDevices(context, rest);
  const withTarget = { target: parseTarget(first), devices: devices.length > 0 ? devices : undefined };
  return first.includes('%') ? [withTarget] : [withTarget, { devices: [...first.split(','), ...devices] }];
}

async function removeLevels(context: PcsContext, expected: LevelFilter): Promise<void> {
  const { reports } = context;
  const { index, target, devices = [] } = expected;
  const workspace = await context.workspace();
  for (const device of devices) for (const problem of idProblems(device, 'stonith id')) reports.error(problem);
  const isAll = !index && !target && devices.length === 0;
  if (!isAll && !fencingLevels(workspace.cib).some(matches(expected))) {
    const about = [
      ...(target ? [`for '${targetText(target)}'`] : []),
      ...(index ? [`at level '${index}'`] : []),
      ...(devices.length > 0 ? [`with device(s) ${listed(devices)}`] : []),
    ];
    reports.error(['Fencing level', ...about, 'does not exist'].join(' '));
  }
  reports.check();
  await context.commitEdit(workspace, (editor) => removeMatching(editor.cib, [expected]));
}

function removeMatching(cib: Element, filters: readonly LevelFilter[]): undefined {
  for (const level of fencingLevels(cib)) if (filters.some((filter) => matches(filter)(level))) level.remove();
}

const clear: PcsCommand = {
  syntax: '[target <target> | stonith <stonith id>...]',
  help: 'Remove the fencing levels of a target or of devices (default: all levels).',
  options: ['f'],
  async run(words, context) {
    if (words.length === 1 && lacksKeyword(words)) {
      // The older form removes the levels of both readings, and succeeds if there are none.
      const filters = parseOlderFilter(context, words);
      return context.edit((editor) => removeMatching(editor.cib, filters));
    }
    const filter = parseFilter(context, words);
    if (filter.target && filter.devices) throw new CommandLineError("Only one of 'target' and 'stonith' can be used");
    await removeLevels(context, filter);
  },
};

const remove: PcsCommand = {
  syntax: '<level> [target <target>] [stonith <stonith id>...]',
  help: 'Remove a fencing level, optionally only for the given target or devices.',
  options: ['f'],
  async run([index, ...words], context) {
    if (index === undefined) throw new CommandLineError();
    if (index === '') throw new CommandLineError('level cannot be empty, use 1..9');
    const readings = lacksKeyword(words) ? parseOlderFilter(context, words) : [parseFilter(context, words)];
    const filters = readings.map((filter) => ({ index, ...filter }));
    const levels = fencingLevels((await context.workspace()).cib);
    await removeLevels(context, filters.find((filter) => levels.some(matches(filter))) ?? (filters[0] as LevelFilter));
  },
};

/** @throws Refused if a level names a device or a node that does not exist */
export async function verifyLevels(context: PcsContext): Promise<void> {
  const { reports } = context;
  const { cib } = await context.workspace();
  const levels = fencingLevels(cib);
  const devices = new Set(levels.flatMap((level) => (level.get('devices') ?? '').split(',')));
  if (devices.size > 0) checkDevices(context, cib, [...devices].sort(), false);
  const nodes = new Set(nodeNamesIn(cib));
  for (const node of [...new Set(levels.flatMap((level) => level.get('target') ?? []))].sort()) {
    if (!nodes.has(node)) reports.error(missingNode(node));
  }
  reports.check();
}

const verify: PcsCommand = {
  help: 'Check that all nodes and devices in fencing levels exist.',
  options: ['f'],
  run: withoutArguments(async (context) => {
    await verifyLevels(context);
  }),
};

const config: PcsCommand = {
  syntax: '[--output-format text|cmd|json]',
  help: 'Show the fencing levels.',
  options: ['f'],
  formats: ['cmd', 'json'],
  run: withoutArguments(async (context): Promise<PcsResult> => {
    const data = levelsData((await context.workspace()).cib);
    return { text: () => levelLines(data), cmd: () => levelCommands(data, context.reports), json: () => data };
  }),
};

export const LEVEL: Noun = { otherwise: 'config', commands: { add, clear, config, delete: remove, remove, verify } };
