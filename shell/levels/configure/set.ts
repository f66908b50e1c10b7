import { CibError } from '../../../cib/result/error.js';
import type { Workspace } from '../../../lib/editing/workspace.js';
import { maybe, number, object } from '../../../lib/shape/shape.js';
import { type Grammar, word } from '../../grammar/argument.js';
import type { Expectation } from '../../grammar/expectation.js';
import type { Word } from '../../grammar/words.js';
import { type Command, command } from '../../level.js';
import type { Session } from '../../session.js';
import type { Request, StagedCounts } from './paths/stage.js';
import { countSelectors, isXpath } from './paths/subjects.js';
import { decodeEscapes } from './paths/text.js';
import { splitAtExpression } from './xpath.js';

/** Whether the words are selectors and then a path, so that its value comes next. */
function endsWithPath({ openWorkspace }: Session, words: readonly string[]): boolean {
  if (words.at(-1)?.includes('=') && !isXpath(words.at(-1) ?? '')) return false;
  const selectors = openWorkspace ? countSelectors(openWorkspace, words) : 0;
  // In `set a.b VALUE`, `a.b` is a path even if an object has that id.
  return selectors === words.length - 1 || (words.length === 1 && /^[\w-]+\.[\w.-]+$/.test(words[0] ?? ''));
}

/** Only the configuration tells a selector from a path, so the words are interpreted when the command runs. */
const argumentsOf = (usage: string, isSet: boolean): Grammar<string[]> => ({
  usage,
  read(reader, session) {
    const before: string[] = [];
    for (;;) {
      const isValue = isSet && before.length > 0;
      const expectation: Expectation = {
        title: isValue ? '<value>' : '<path>',
        ...(isValue && reader.done && endsWithPath(session, before) && { dashes: 'value' }),
        mayNameClone: !isSet || before.every((text) => text.includes('=')),
        // A word without a dot may be a property or a selector.
        ...(before.length === 0 && { isPath: true, unlisted: /^(property|rsc_defaults|op_defaults)\.|^[^.]*$/ }),
        find: async (sources, partial) =>
          (await import('./paths/complete.js')).completeArguments(sources, { before, partial, isSet }),
      };
      if (reader.done && before.length > 0) {
        reader.expect(expectation);
        return before;
      }
      before.push(word(expectation).read(reader, session));
    }
  },
});

function readAssignments(workspace: Workspace, words: readonly string[]): Request {
  const isAssignment = (text: string): boolean => /^[^=]+=/.test(text);
  // In `set a.b x=1`, `a.b` is a path even if an object has that id.
  const isPlain = words.length === 2 && workspace.find(words[0] as string) !== undefined && words[0]?.includes('.');
  const count = isPlain ? 0 : countSelectors(workspace, words.slice(0, isAssignment(words.at(-1) ?? '') ? -1 : -2));
  const selectors = words.slice(0, count);
  const rest = words.slice(count);
  if (rest.every(isAssignment)) {
    const split = (text: string) => [text.slice(0, text.indexOf('=')), text.slice(text.indexOf('=') + 1)] as const;
    return { selectors, assignments: rest.map(split) };
  }
  const [path = '', value, extra] = rest;
  if (value === undefined) throw new CibError('EINVAL', `Expected a value after ${path}; \`unset\` removes one`);
  if (extra !== undefined)
    throw new CibError(
      'EINVAL',
      `Expected one value after ${path}, or an object named so; quote a value that has spaces`,
    );
  if (countSelectors(workspace, [path]) > 0 && !workspace.find(path))
    throw new CibError('EINVAL', `Expected a path and a value after ${path}`);
  return { selectors, assignments: [[path, value]] };
}

const COMMON = {
  isStatement: true,
  skill: 'administrator',
  split: (words: readonly Word[], line: string) =>
    (isXpath(words[0]?.text ?? '') ? splitAtExpression(words, line) : words).map((each) => decodeEscapes(each, line)),
  output: object({
    selected: maybe(number('Objects that the selectors matched')),
    changed: number('Objects that changed'),
  }),
  render: {
    text: ({ selected, changed }: StagedCounts) =>
      selected === undefined ? '' : `${changed} of ${selected} ${selected === 1 ? 'object' : 'objects'} changed\n`,
  },
  ifRejected: (outcome: StagedCounts): StagedCounts => ({ ...outcome, changed: 0 }),
} satisfies Partial<Command>;

export const SET = command({
  ...COMMON,
  name: 'set',
  summary: 'Add or change a value: a parameter, meta attribute, timeout, score or property',
  help: [
    'A path names one value, as `show flat` prints it: ID.params.NAME, ID.meta.NAME, ID.utilization.NAME, ID.OPERATION.OPTION, CONSTRAINT.score, NODE.attributes.NAME, property.NAME, rsc_defaults.NAME or op_defaults.NAME. Tab lists the names and their known values.',
    '`params`, `meta` and `property` may be left out if only one place has or takes the name. If several operations have the same name, add the interval or the role. An operation that does not exist is added. A value from a template is overridden, and the template stays as it is.',
    'After selectors as for `show`, or an XPath expression, the path has no ID and applies to every selected object: `monitor.timeout` to all of its monitors, and `monitor.10s.timeout` to the one with that interval. A tag stands for its resources, and for an operation a group or clone stands for its primitives. If the path does not fit one of them, nothing changes.',
  ].join('\n\n'),
  examples: [
    'set vip.params.ip 192.168.1.20',
    'set vip.failure-timeout 10min',
    'set vip.monitor.10s.timeout 30s',
    'set vip.start.timeout=60s vip.stop.timeout=60s',
    'set no-quorum-policy freeze',
    'set type:primitive meta.migration-threshold 3',
    "set //primitive[@type='IPaddr2'] meta.priority 5",
  ],
  effect: 'edits',
  grammar: argumentsOf('[<selector> ... | <xpath>] {<path> <value> | <path>=<value> ...}', true),
  async run(words, session) {
    const workspace = await session.workspace();
    const { stage } = await import('./paths/stage.js');
    return { value: await stage(session, workspace, readAssignments(workspace, words)) };
  },
});

export const UNSET = command({
  ...COMMON,
  name: 'unset',
  later: true,
  summary: 'Remove a value or an operation, so that the default applies',
  help: 'Takes the paths and selectors of `set`. The path of an operation removes the whole operation. If web overrides the monitor of its template, `unset web.monitor.timeout` gives it the default timeout; `unset web.monitor` restores the monitor of the template. A value that is not set is only a warning.',
  examples: ['unset vip.monitor.timeout', 'unset vip.monitor', 'unset type:primitive meta.target-role'],
  effect: 'edits',
  grammar: argumentsOf('[<selector> ... | <xpath>] <path> ...', false),
  async run(words, session) {
    const workspace = await session.workspace();
    const { stage } = await import('./paths/stage.js');
    const count = countSelectors(workspace, words.slice(0, -1));
    const assignments = words.slice(count).map((path) => [path] as const);
    return { value: await stage(session, workspace, { selectors: words.slice(0, count), assignments }) };
  },
});
