import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { SetupContext } from '../../hosts/context.js';

/** The transition graph of a scheduler input in dot(1) format; undefined if the simulation fails. */
export async function transitionGraph(
  context: Pick<SetupContext, 'runTool'>,
  input: string,
): Promise<string | undefined> {
  const directory = mkdtempSync(join(tmpdir(), 'crm-graph-'));
  try {
    const file = join(directory, 'graph.dot');
    const { status } = await context.runTool('crm_simulate', ['-x', input, '-S', '-D', file]);
    return status === 0 && existsSync(file) ? readFileSync(file, 'utf8') : undefined;
  } finally {
    rmSync(directory, { recursive: true });
  }
}
