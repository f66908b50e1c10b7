import { CibError } from '../../../cib/result/error.js';
import { nodeError, onEach } from '../../hosts/fanout.js';
import type { Setup } from '../../hosts/setup.js';
import { migrate } from './migrate.js';
import { cibAtHand, removeVoidRecord } from './record.js';
import { redirectCommands, restoreCommands } from './redirect.js';
import { selectStack } from './service.js';
import { memberNames, type Stack, StackTools } from './stack.js';

/** Migrates in either direction. However that ends, Pacemaker's commands afterwards reach the stack that runs. */
export async function switchStacks(setup: Setup, pacemaker: Stack, metronome: Stack, isBack: boolean): Promise<void> {
  const { env } = setup.context;
  const ours = new StackTools(setup, metronome);
  const cib = await cibAtHand(setup, [ours, new StackTools(setup, pacemaker)]);
  // The nodes of a lab share the commands of their host
  const nodes = cib && !(env['METRONOME_LAB'] && env['METRONOME_ENGINE']) ? memberNames(cib) : [];
  const onNodes = async (task: (node: string) => Promise<unknown>) => {
    for (const result of await onEach(nodes, task))
      if (!result.ok) setup.note(`Could not update ${pacemaker.folder} on ${nodeError(result.node, result.error)}`);
  };
  // The migration needs Pacemaker's own commands
  await onNodes((node) => restoreCommands(setup, node, pacemaker.folder));
  const [from, to] = isBack ? [metronome, pacemaker] : [pacemaker, metronome];
  try {
    await migrate(setup, from, to);
  } catch (error) {
    // A repeated command removes what an earlier attempt or an earlier build has left.
    if (error instanceof CibError && error.code === 'EALREADY') {
      await onNodes((node) => selectStack(setup, node, to));
      await removeVoidRecord(new StackTools(setup, to));
    }
    throw error;
  } finally {
    await onNodes(async (node) => {
      if (await ours.runsOn(node)) await redirectCommands(setup, node, pacemaker.folder, metronome.folder);
    });
  }
}
