import type { Cluster } from '../../cib/cluster/model/cluster.js';
import { CibError, fromSystemError } from '../../cib/result/error.js';
import type { Element } from '../../cib/xml/element.js';
import { serializePretty } from '../../cib/xml/serialize.js';
import { type CommandResult, command } from '../../lib/command/command.js';
import type { Context } from '../../lib/command/context.js';
import { asData } from '../../lib/command/data.js';
import { lastWins, overriddenBy } from '../../lib/command/exclusive.js';
import { flag, value } from '../../lib/os/arguments/option.js';
import { type Args, UsageError } from '../../lib/os/arguments/parse.js';
import { writeDurably } from '../../lib/os/fs/write.js';
import { type InputSource, readInput } from './input.js';
import { type Hooks, type SimulationOptions, simulate } from './simulate.js';
import type { Simulation } from './simulation.js';
import { simulationText } from './text.js';
import { simulationElements } from './xml.js';

const OPERATION = { group: 'operations' } as const;
const EVENT = { group: 'synthetic' } as const;
const ARTIFACT = { group: 'artifact' } as const;
const SOURCE = { group: 'source' } as const;

const OPTIONS = {
  quiet: flag('Show only the requested output', { short: 'Q' }),
  run: flag('Calculate and show the transition', { short: 'R', ...OPERATION }),
  simulate: flag('Also simulate the transition and show the resulting status', { short: 'S', ...OPERATION }),
  'in-place': flag('Like --simulate, and write the result back to the input', { short: 'X', ...OPERATION }),
  'show-attrs': flag('Show node attributes', { short: 'A', ...OPERATION }),
  'show-failcounts': flag('Show fail counts of resources', { short: 'c', ...OPERATION }),
  'show-scores': flag('Show the allocation score of each node', { short: 's', ...OPERATION }),
  'show-utilization': flag('Show node capacity and resource utilization', { short: 'U', ...OPERATION }),
  profile: value('DIR', 'Measure the time taken for each XML file of a directory', {
    short: 'P',
    aliases: ['test-dir'],
    complete: 'directory',
    ...OPERATION,
  }),
  repeat: value('N', 'With --profile: number of runs per file', { short: 'N', ...OPERATION }),
  pending: flag('Show pending operations (they are always shown)', { short: 'j', hidden: true, ...OPERATION }),
  'node-up': value('NODE', 'Simulate a node coming online', { short: 'u', complete: 'node', ...EVENT }),
  'node-down': value('NODE', 'Simulate a node going offline', { short: 'd', complete: 'node', ...EVENT }),
  'node-fail': value('NODE', 'Simulate a node failure', { short: 'f', complete: 'node', ...EVENT }),
  'op-inject': value('OPSPEC', 'Inject an operation result before scheduling', { short: 'i', ...EVENT }),
  'op-fail': value('OPSPEC', 'Fail the operation with this result if the simulation runs it', {
    short: 'F',
    ...EVENT,
  }),
  'set-datetime': value('DATETIME', 'Simulated date and time (ISO 8601)', {
    short: 't',
    complete: 'date',
    ...EVENT,
  }),
  quorum: value('QUORUM', "Simulated quorum state ('1' or 'true' for quorate)", { short: 'q', ...EVENT }),
  watchdog: value('DEVICE', "Simulated watchdog state ('1' or 'true' for active)", {
    short: 'w',
    ...EVENT,
  }),
  'ticket-grant': value('TICKET', 'Inject a ticket grant', { short: 'g', complete: 'ticket', ...EVENT }),
  'ticket-revoke': value('TICKET', 'Inject a ticket revocation', { short: 'r', complete: 'ticket', ...EVENT }),
  'ticket-standby': value('TICKET', 'Put a ticket in standby for the simulation', {
    short: 'b',
    complete: 'ticket',
    ...EVENT,
  }),
  'ticket-activate': value('TICKET', 'Activate a ticket for the simulation', {
    short: 'e',
    complete: 'ticket',
    ...EVENT,
  }),
  'save-input': value('FILE', 'Write the scheduler input to a file', {
    short: 'I',
    complete: 'file',
    ...ARTIFACT,
  }),
  'save-output': value('FILE', 'Write the resulting CIB to a file', { short: 'O', complete: 'file', ...ARTIFACT }),
  'save-graph': value('FILE', 'Write the transition graph to a file, as XML', {
    short: 'G',
    complete: 'file',
    ...ARTIFACT,
  }),
  'save-dotfile': value('FILE', 'Write the transition graph to a file, in dot(1) format', {
    short: 'D',
    complete: 'file',
    ...ARTIFACT,
  }),
  'all-actions': flag('Include optional actions in the graph', { short: 'a', ...ARTIFACT }),
  'live-check': flag('Read the live CIB', { short: 'L', aliases: ['live'], ...SOURCE }),
  'xml-file': value('FILE', 'Read the CIB from a file', { short: 'x', complete: 'file', ...SOURCE }),
  'xml-pipe': flag('Read the CIB from standard input', { short: 'p', ...SOURCE }),
} as const;

type Name = keyof typeof OPTIONS;

const SOURCES = ['live-check', 'xml-file', 'xml-pipe'] as const;

function sourceOf(args: Args<Name>): InputSource {
  const given = args.last(...SOURCES);
  if (given?.name === 'live-check') return { kind: 'live' };
  if (given?.name === 'xml-file' && given.value !== undefined && given.value !== '-') {
    return { kind: 'file', file: given.value };
  }
  return { kind: 'pipe' };
}

function simulationOptions(args: Args<Name>, source: InputSource, { format }: Context): SimulationOptions {
  const execute = args.has('simulate') || args.has('in-place') || args.has('op-fail');
  const shows = (['show-scores', 'show-utilization', 'save-graph', 'save-dotfile'] as const).some((name) =>
    args.has(name),
  );
  return {
    // --quiet does not apply to XML output.
    quiet: args.has('quiet') && format !== 'xml',
    process: execute || shows || args.has('run'),
    execute,
    scores: args.has('show-scores'),
    utilization: args.has('show-utilization'),
    sanitized: source.kind !== 'live',
    sections: [
      ...(args.has('show-attrs') ? (['attributes'] as const) : []),
      ...(args.has('show-failcounts') ? (['failcounts', 'failures'] as const) : []),
    ],
    date: args.value('set-datetime'),
    injections: {
      quorum: args.value('quorum'),
      watchdog: args.value('watchdog'),
      nodesUp: args.values('node-up'),
      nodesDown: args.values('node-down'),
      nodesFailed: args.values('node-fail'),
      ticketsGranted: args.values('ticket-grant'),
      ticketsRevoked: args.values('ticket-revoke'),
      ticketsStandby: args.values('ticket-standby'),
      ticketsActive: args.values('ticket-activate'),
      operations: args.values('op-inject'),
    },
    failures: args.values('op-fail'),
  };
}

async function run(args: Args<Name>, context: Context): Promise<CommandResult<Simulation>> {
  const directory = args.value('profile');
  if (directory !== undefined) return runProfile(directory, args, context);
  const source = sourceOf(args);
  const settings = simulationOptions(args, source, context);
  let cib: Element;
  try {
    cib = await readInput(source, context);
  } catch (error) {
    if (!(error instanceof CibError)) throw error;
    return inputFailure(error, source, context);
  }

  const { graphXml } = await import('../../lib/scheduler/graph/graph-xml.js');
  const { dotGraph } = await import('../../lib/scheduler/graph/dot.js');
  const show = await statusRenderer(context);
  const errors: string[] = [];
  const result = simulate(cib, settings, {
    now: context.now(),
    problem: (text) => errors.push(text),
    log: (cluster) => logAll(cluster, context),
    show,
    input: (input) => save(args.value('save-input'), () => serializePretty(input)),
    decided(cluster, graph) {
      save(args.value('save-graph'), () => serializePretty(graphXml(cluster, graph)), 'graph_error');
      const style = { allActions: args.has('all-actions'), ids: context.verbosity > 0 };
      save(args.value('save-dotfile'), () => dotGraph(cluster, style), 'dot_error');
    },
  });
  await store(result.cib, args, source, context);
  // Scripts parse the output of --quiet --show-scores.
  const simulation = withJson(result.parts, !(settings.scores && settings.quiet));
  return { value: simulation, errors, ...(!result.complete && { exit: 'ERROR' as const }) };
}

/** Adds the JSON rendering. */
function withJson(parts: Simulation['parts'], fancy: boolean): Simulation & { toJSON(): unknown } {
  const simulation = { parts, fancy };
  return { ...simulation, toJSON: () => asData(simulationElements(simulation)) };
}

/** The status renderer for the output format. */
async function statusRenderer({ format }: Context): Promise<Hooks['show']> {
  if (format === 'xml' || format === 'json') {
    const { statusXml } = await import('../../lib/status/xml/status.js');
    return (cluster, view) => ({ elements: statusXml(cluster, view) });
  }
  const { statusText } = await import('../../lib/status/text/status.js');
  return (cluster, view) => ({ text: statusText(cluster, view) });
}

function logAll(cluster: Cluster, context: Context): void {
  for (const { level, source, text } of cluster.log) context.log(level, source, text);
}

function save(file: string | undefined, text: () => string, code?: 'graph_error' | 'dot_error'): void {
  if (file === undefined) return;
  try {
    writeDurably(file, text());
  } catch (error) {
    throw code === undefined ? fromSystemError(error) : new CibError(code);
  }
}

/** Saves the resulting CIB. `--in-place` never writes to a live cluster. */
async function store(cib: Element, args: Args<Name>, source: InputSource, context: Context): Promise<void> {
  const inPlace = args.has('in-place');
  if (inPlace && source.kind === 'live') {
    const client = await context.cib();
    if (client.backend === 'shadow') save(client.location, () => serializePretty(cib));
    return;
  }
  const file = inPlace && source.kind === 'file' ? source.file : args.value('save-output');
  if (file === undefined || (inPlace && source.kind === 'pipe')) return;
  try {
    save(file, () => serializePretty(cib));
  } catch (error) {
    const { rc } = fromSystemError(error);
    throw new CibError('ENOENT', `Could not create '${file}': ${rc.description}`);
  }
}

/** Reports invalid input, unless the reader already has. */
function inputFailure(error: CibError, source: InputSource, context: Context): CommandResult<Simulation> {
  // Schema violations were already printed, unless the CIB could not be opened.
  const isReported = error.code === 'schema_validation' && error.details.length === 0;
  const silent = isReported || (source.kind !== 'live' && error.code === 'cib_corrupt');
  // A failed upgrade is reported as plain text in every format.
  const plain = error.code === 'transform_failed';
  if (plain) context.warn(`${error.message}\n`);
  const errors = silent || plain ? [] : [`${context.program}: ${error.located}`, ...error.details];
  return { exit: error.rc.exit, errors };
}

async function runProfile(directory: string, args: Args<Name>, context: Context): Promise<CommandResult<Simulation>> {
  const repeat = args.value('repeat') ?? '1';
  if (!/^[-+]?\d+$/.test(repeat)) throw new UsageError(`Cannot parse integer value “${repeat}” for -N`);
  const { profile } = await import('./profile.js');
  const files = await profile(directory, simulationOptions(args, { kind: 'pipe' }, context), Number(repeat), context);
  return { value: withJson(files.length > 0 ? [{ kind: 'timings', files }] : [], true) };
}

export const crmSimulate = command<Simulation, typeof OPTIONS>({
  name: 'crm_simulate',
  ignored: (args) => [
    ...lastWins(args, SOURCES),
    ...overriddenBy(args.last('profile'), args, [...SOURCES, 'in-place']),
  ],
  summary: "simulate a Pacemaker cluster's response to events",
  description:
    'An OPSPEC names an operation and its result, an OCF exit status: RESOURCE_TASK_INTERVAL@NODE=STATUS, with the\ninterval in milliseconds, e.g. memcached_monitor_20000@node1=7.',
  formats: ['text', 'xml', 'json', 'none'],
  groups: [
    { id: 'operations', title: 'Operations:', help: 'Show operations options' },
    { id: 'synthetic', title: 'Synthetic Cluster Events:', help: 'Show synthetic cluster event options' },
    { id: 'artifact', title: 'Artifact Options:', help: 'Show artifact options' },
    { id: 'source', title: 'Data Source:', help: 'Show data source options' },
  ],
  options: OPTIONS,
  examples: [
    {
      text: 'Simulate a failed monitor of memcached, followed by a failed stop',
      command:
        'crm_simulate -LS --op-inject memcached_monitor_20000@node1=7 --op-fail memcached_stop_0@node1=1 --save-output /tmp/memcached.xml',
    },
    { text: 'Simulate the next transition', command: 'crm_simulate -S --xml-file /tmp/memcached.xml' },
  ],
  run,
  render: { text: simulationText, xml: simulationElements },
});
