import { existsSync } from 'node:fs';
import { CibError } from '../../../cib/result/error.js';
import type { Element } from '../../../cib/xml/element.js';
import { serializePretty } from '../../../cib/xml/serialize.js';
import { isYes } from '../../../lib/command/boolean.js';
import { ShadowStore } from '../../../lib/editing/shadow.js';
import { writeDurably } from '../../../lib/os/fs/write.js';
import { either, flag, list, object, text, type ValueOf } from '../../../lib/shape/shape.js';
import { ELEMENT, Elements, elements } from '../../answer/elements.js';
import { SIMULATION_OUTPUT } from '../../answer/tools.js';
import { choice, type Grammar, many, nothing, optional, sequence, word } from '../../grammar/argument.js';
import { type Expectation, FILE, fromSources, oneOf } from '../../grammar/expectation.js';
import { type Command, command } from '../../level.js';
import { isBoolean } from '../../preferences/preference.js';
import { remarks, succeeded } from '../../result.js';
import type { Session } from '../../session.js';
import { showTool } from '../../tool.js';
import { isSimulationWord, node, resource, SIMULATION_WORDS, simulationFlags } from '../arguments.js';
import { level } from '../define.js';
import { selectedOne } from '../resource-selection.js';
import { draftOf, inject, load, pathOf, QUORUM_CHANGE, readCib, setQuorum } from './draft.js';

const SOURCE: Expectation = {
  title: '<file>|shadow:<cib>|live',
  complete: (sources, partial) => [
    { text: 'live' },
    ...(partial.startsWith('shadow:')
      ? sources.shadows().map((name) => ({ text: `shadow:${name}` }))
      : [{ text: 'shadow:', open: true }]),
    ...(FILE.complete?.(sources, partial) ?? []),
  ],
};

const LOAD = command({
  name: 'load',
  summary: 'Load the status section from the cluster, a shadow copy or a file',
  help: 'Discards earlier edits of the status.',
  examples: ['load live', 'load shadow:test'],
  effect: 'local',
  grammar: word(SOURCE),
  skill: 'expert',
  async run(origin, session) {
    await load(session, origin);
  },
});

const SAVE = command({
  name: 'save',
  summary: 'Write the changed status to a file or shadow copy',
  help:
    'Defaults to the source from which it was loaded. In an existing CIB, only the status section is replaced. The ' +
    'live status cannot be written.',
  effect: 'local',
  grammar: optional(word(SOURCE)),
  skill: 'expert',
  async run(destination, session) {
    const { origin, changes, file } = await draftOf(session);
    if (changes.size === 0) return { ...remarks("apparently you didn't modify status"), failed: true };
    const target = destination ?? origin;
    if (target === 'live') {
      return { messages: [{ level: 'warning', text: 'cannot save status to the cluster' }], failed: true };
    }
    const path = pathOf(target, session);
    const changed = await readCib(file);
    const cib = existsSync(path) ? await readCib(path) : changed;
    if (cib !== changed) {
      cib.child('status')?.remove();
      cib.append(changed.child('status') as Element);
      if (changes.has(QUORUM_CHANGE)) cib.set('have-quorum', changed.get('have-quorum') ?? '');
    }
    if (cib === changed && target.startsWith('shadow:')) {
      await new ShadowStore(target.slice('shadow:'.length), session.env).write(serializePretty(cib), undefined);
    } else writeDurably(path, serializePretty(cib));
    return undefined;
  },
});

const ORIGIN = command({
  name: 'origin',
  summary: 'Show the source of the status section',
  effect: 'reads',
  grammar: nothing,
  skill: 'administrator',
  async run(_, session) {
    const { origin, changes } = await draftOf(session);
    return { value: { origin, modified: changes.size > 0 } };
  },
  output: object({ origin: text('live, shadow:NAME or a file'), modified: flag() }),
  render: {
    text: ({ origin, modified }: { origin: string; modified: boolean }) =>
      `${origin}${modified ? ' (modified)' : ''}\n`,
  },
});

const STATUS_CHANGE = object({ what: text(), change: text() });
type StatusChange = ValueOf<typeof STATUS_CHANGE>;

const SHOW = command({
  name: 'show',
  summary: 'Show the status section, or the edits to it',
  effect: 'reads',
  printsData: true,
  grammar: optional(choice('changed')),
  skill: 'administrator',
  async run(changed, session): Promise<{ value: Elements | readonly StatusChange[] }> {
    const { file, changes } = await draftOf(session);
    if (changed) return { value: [...changes].map(([what, change]) => ({ what, change })) };
    return { value: new Elements([(await readCib(file)).child('status') as Element]) };
  },
  output: either(
    list('change', STATUS_CHANGE, 'The edits'),
    elements({ status: { ...ELEMENT, about: 'The simulated status section' } }),
  ),
  render: {
    text: (shown: Elements | readonly StatusChange[]) =>
      shown instanceof Elements
        ? shown.list.map((element) => serializePretty(element)).join('')
        : shown.map(({ what, change }) => `${what} ${change}\n`).join(''),
  },
});

const QUORUM = command({
  name: 'quorum',
  summary: 'Set the simulated quorum state',
  examples: ['quorum false'],
  effect: 'local',
  grammar: word(oneOf('<bool>', ['yes', 'no', 'true', 'false', 'on', 'off'])),
  skill: 'administrator',
  async run(text, session) {
    if (!isBoolean(text)) throw new CibError('EINVAL', `${text}: bad boolean option`);
    await setQuorum(session, isYes(text));
  },
});

const NODE_STATES = { online: '-u', offline: '-d', unclean: '-f' } as const;

const NODE = command({
  name: 'node',
  summary: 'Set the simulated state of a node',
  examples: ['node alpha unclean'],
  effect: 'local',
  grammar: sequence({ name: node, state: choice('online', 'offline', 'unclean') }),
  skill: 'expert',
  async run({ name, state }, session) {
    await inject(session, [NODE_STATES[state], name], name, state);
  },
});

const TICKET_STATES = { grant: '-g', revoke: '-r', standby: '-b', activate: '-e' } as const;

const TICKET = command({
  name: 'ticket',
  summary: 'Set the simulated state of a ticket',
  effect: 'local',
  grammar: sequence({
    ticket: word(fromSources('<ticket>', (sources) => sources.tickets())),
    state: choice('grant', 'revoke', 'standby', 'activate'),
  }),
  skill: 'expert',
  async run({ ticket, state }, session) {
    await inject(session, [TICKET_STATES[state], ticket], ticket, state);
  },
});

const EXIT_CODES: Readonly<Record<string, string>> = {
  success: '0',
  unknown: '1',
  args: '2',
  unimplemented: '3',
  perm: '4',
  installed: '5',
  configured: '6',
  not_running: '7',
  promoted: '8',
  failed_promoted: '9',
  master: '8',
  failed_master: '9',
};
const STATUS_CODES: Readonly<Record<string, string>> = {
  pending: '-1',
  done: '0',
  cancelled: '1',
  timeout: '2',
  notsupported: '3',
  error: '4',
};
const OPERATIONS = ['probe', 'monitor', 'start', 'stop', 'migrate_to', 'migrate_from', 'promote', 'demote', 'notify'];

const STATUS = oneOf('<op status>', Object.keys(STATUS_CODES));

/** A last word that is no status is left for the node. */
const OP_STATUS: Grammar<string | undefined> = {
  usage: STATUS.title,
  read(reader) {
    const { next = '', left } = reader;
    if (left !== 1 || Object.hasOwn(STATUS_CODES, next) || /^-?\d+$/.test(next)) return reader.any(STATUS);
    return undefined;
  },
};

const OP = command({
  name: 'op',
  summary: 'Set the simulated result of an operation',
  help: 'The result is an exit code of the agent, by name or number; the operation status is not simulated. A monitor defaults to the interval that it last ran with; `monitor:10000` selects an interval, and `probe` the one-time monitor. The node is optional if the operation ran on only one.',
  examples: ['op start vip unknown', 'op monitor vip not_running done alpha'],
  effect: 'local',
  grammar: sequence({
    operation: word(oneOf('<operation>', OPERATIONS)),
    subject: resource,
    code: word(oneOf('<exit code>', Object.keys(EXIT_CODES))),
    state: optional(OP_STATUS),
    name: optional(node),
  }),
  skill: 'expert',
  async run({ operation, subject, code, state, name }, session) {
    const exit = EXIT_CODES[code] ?? code;
    if (!/^\d+$/.test(exit)) throw new CibError('EINVAL', `Invalid exit code '${exit}'`);
    const status = state === undefined ? undefined : (STATUS_CODES[state] ?? state);
    if (status !== undefined && !/^-?\d+$/.test(status)) {
      throw new CibError('EINVAL', `Invalid operation status '${status}'`);
    }
    const id = await selectedOne(session, subject);
    const found = await resolveOperation(session, operation, id, name);
    const spec = `${id}_${found.task}_${found.interval}@${found.node}=${exit}`;
    const change = `rc=${exit}${status === undefined ? '' : `,op-status=${status}`}`;
    await inject(session, ['-i', spec], `${found.node}:${id}:${operation}`, change);
  },
});

/**
 * Resolve the operation's node and interval from the history.
 * @throws CibError unless they are unique
 */
async function resolveOperation(session: Session, operation: string, id: string, node: string | undefined) {
  const [, task = operation, given] = /^(monitor):(\d+)$/.exec(operation) ?? [];
  const name = task === 'probe' ? 'monitor' : task;
  const status = (await readCib((await draftOf(session)).file)).child('status');
  const found = (status?.elements('node_state') ?? []).flatMap((state) => {
    const uname = state.get('uname') ?? state.get('id') ?? '';
    if (node !== undefined && node !== uname) return [];
    const history = [...state.walk()].filter((each) => each.name === 'lrm_resource' && each.id === id);
    return history
      .flatMap((each) => each.elements('lrm_rsc_op'))
      .filter((op) => op.get('operation') === name && matchesInterval(op.get('interval') ?? '0', task, given))
      .map((op) => ({ task: name, interval: op.get('interval') ?? '0', node: uname }));
  });
  // A failed operation has two history entries.
  const [only, ...more] = found;
  if (only && more.every((each) => each.node === only.node && each.interval === only.interval)) return only;
  if (!only && node !== undefined && (task !== 'monitor' || given !== undefined)) {
    return { task: name, interval: given ?? '0', node };
  }
  if (task === 'monitor' && given === undefined) throw new CibError('EINVAL', 'need interval for the monitor op');
  const nodeNames = found.map((each) => each.node).join(' ');
  throw new CibError('ENXIO', `operation ${operation} ${only ? `found at ${nodeNames}` : 'not found'}`);
}

/** `monitor` without an interval matches any recurring monitor. */
const matchesInterval = (interval: string, task: string, given: string | undefined): boolean =>
  given !== undefined ? interval === given : task === 'monitor' ? interval !== '0' : interval === '0';

const simulationCommand = (name: 'run' | 'simulate', flag: string, summary: string): Command<string[]> =>
  command({
    name,
    summary,
    help: 'Each additional v increases the verbosity.',
    examples: [name, `${name} scores`],
    effect: 'local',
    grammar: { ...many(word(oneOf('<option>', SIMULATION_WORDS))), usage: '[nograph] [v...] [scores] [utilization]' },
    skill: 'administrator',
    output: SIMULATION_OUTPUT,
    async run(words: string[], session: Session) {
      if (!words.every(isSimulationWord)) throw new CibError('EINVAL', `Bad usage: '${name} ${words.join(' ')}'`);

      const { file } = await draftOf(session);

      return succeeded(await showTool(session, 'crm_simulate', [flag, '-x', file, ...simulationFlags(words)]));
    },
  });

export const CIBSTATUS = level({
  name: 'cibstatus',
  summary: 'Edit a copy of the status section and simulate the result',
  help: 'Works on a copy of the status section. Change the state of nodes, tickets, quorum and operations, then run the scheduler on it; the cluster is not changed.',
  entries: [
    LOAD,
    SAVE,
    ORIGIN,
    SHOW,
    QUORUM,
    NODE,
    TICKET,
    OP,
    simulationCommand('run', '-R', 'Calculate the next transition'),
    simulationCommand('simulate', '-S', 'Simulate the transition and show the resulting status'),
  ],
});
