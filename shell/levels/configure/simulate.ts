import { CibError } from '../../../cib/result/error.js';
import { Element } from '../../../cib/xml/element.js';
import { serializePretty } from '../../../cib/xml/serialize.js';
import type { ToolRun } from '../../../lib/hosts/context.js';
import { Elements } from '../../answer/elements.js';
import { SIMULATION_OUTPUT } from '../../answer/tools.js';
import { many, word } from '../../grammar/argument.js';
import { oneOf } from '../../grammar/expectation.js';
import { type CommandResult, command } from '../../level.js';
import type { Session } from '../../session.js';
import { askTool, runTool, type ToolResult } from '../../tool.js';
import { isSimulationWord, SIMULATION_WORDS } from '../arguments.js';

const FROM_STDIN = ['-x', '-'];

export const SIMULATE = command({
  name: 'simulate',
  readsStatus: true,
  aliases: ['ptest'],
  summary: 'Simulate the transition that the staged edits would cause',
  help: 'Runs the scheduler on the edited configuration, with the current status or the one set in `cibstatus`. `actions` shows only the actions, `scores` and `utilization` add allocation scores and utilization, and each v increases the verbosity. `impact` gives a summary.',
  examples: ['simulate', 'simulate nograph scores', 'simulate actions'],
  effect: 'inspects',
  grammar: {
    ...many(word(oneOf('<word>', SIMULATION_WORDS))),
    usage: '[nograph] [v...] [scores] [utilization] [actions]',
  },
  async run(words, session): Promise<CommandResult> {
    if (!words.every(isSimulationWord)) throw new CibError('EINVAL', `bad usage: ${words.join(' ')}`);
    const cib = await simulationInput(session);
    const verbosity = words.findLast((text) => /^v+$/.test(text));
    const args = ['-S', ...(verbosity ? [`-${verbosity.toUpperCase()}`] : [])];
    if (words.includes('scores')) args.push('-s');
    if (words.includes('utilization')) args.push('-U');
    if (session.answer) return structuredResult(session, args, cib, words.includes('actions'));
    const { status, output, errorOutput } = await simulate(session, args, cib);
    if (errorOutput !== '') session.console.err(errorOutput);
    if (status !== 0) throw new CibError('error', `Simulation was unsuccessful (RC=${status}).`);
    return { value: words.includes('actions') ? extractActions(output) : output };
  },
  output: SIMULATION_OUTPUT,
});

/** Simulate with the program in `core.ptest`, or else with the cluster's scheduler. */
async function simulate(session: Session, options: readonly string[], cib: Element): Promise<ToolRun> {
  const args = [...options, ...FROM_STDIN];
  const input = serializePretty(cib);
  const preferences = await session.preferences();
  if (preferences.configured.includes('core.ptest')) {
    const runner = await session.runner();
    const { status, stdout, stderr } = await runner.run(undefined, [preferences.get('core.ptest'), ...args], input);
    return { status, output: stdout, errorOutput: stderr };
  }
  const installed = await (await session.cib()).installedScheduler?.();
  if (installed) return { status: 0, output: await installed.simulate(cib, options), errorOutput: '' };
  return runTool(session, 'crm_simulate', args, { input });
}

async function simulateAsXml(session: Session, args: readonly string[], cib: Element): Promise<ToolResult> {
  const installed = await (await session.cib()).installedScheduler?.();
  if (!installed) return askTool(session, 'crm_simulate', [...args, ...FROM_STDIN], { input: serializePretty(cib) });
  const { parseXml } = await import('../../../cib/xml/parse.js');
  const result = parseXml(await installed.simulate(cib, [...args, '--output-as=xml']));
  return { status: 0, elements: result.elements().filter(({ name }) => name !== 'status'), errorOutput: [] };
}

/** The simulation's result for JSON and XML output. */
async function structuredResult(
  session: Session,
  args: readonly string[],
  cib: Element,
  actions: boolean,
): Promise<CommandResult> {
  const { status, elements, errorOutput } = await simulateAsXml(session, args, cib);
  for (const line of errorOutput) session.say('warning', line);
  if (status !== 0) throw new CibError('error', `Simulation was unsuccessful (RC=${status}).`);
  return { value: new Elements(actions ? elements.filter(({ name }) => name === 'actions') : elements) };
}

/** The staged configuration, with the status from `cibstatus` or else the current one. */
async function simulationInput(session: Session): Promise<Element> {
  const workspace = await session.workspace();
  const input = workspace.cib.cloneShallow();
  for (const child of workspace.cib.elements()) if (child.name !== 'status') input.append(child.clone());
  const { simulatedStatus } = await import('../cibstatus/draft.js');
  const editedStatus = await simulatedStatus(session);
  const status = editedStatus ?? (await (await session.cib()).call({ operation: 'query', section: 'status' })).output;
  input.append(status?.clone() ?? new Element('status'));
  return input;
}

/** The transition summary in a simulation's output. */
function extractActions(output: string): string {
  const summary = /^Transition Summary:\n((?:[ \t]+.*\n)*)/m.exec(output)?.[1] ?? '';
  return summary === '' ? 'No actions found.\n' : summary;
}
