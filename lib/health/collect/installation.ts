/** Facts that should be equal on all nodes: the versions of the stack and of the agents, and the addresses of node names. */
import { createHash } from 'node:crypto';
import { readFileSync, statSync } from 'node:fs';
import { PRODUCT_BUILD } from '../../../cib/document/product.js';
import { CibError } from '../../../cib/result/error.js';
import { findPacemaker } from '../../clients/pacemaker/commands.js';
import type { SetupContext } from '../../hosts/context.js';
import type { Runner } from '../../hosts/runner.js';
import type { ResolvedName, StackVersions } from '../facts.js';

const MAX_SCRIPT_BYTES = 1024 * 1024;
const LOOKUP_TIMEOUT_SECONDS = 15;
/** Exit status of getent(1). */
const NOT_FOUND = 2;

export async function stackVersions(context: SetupContext): Promise<StackVersions> {
  const pacemaker = await findPacemaker(context.env)?.run('pacemakerd', ['--version']);
  const { stdout } = await (await context.runner()).run(undefined, ['corosync', '-v']);
  return { manager: pacemaker?.split('\n')[0] ?? PRODUCT_BUILD, corosync: /version '([^']+)'/.exec(stdout)?.[1] };
}

/**
 * Identifies an agent by digest, because metadata versions are rarely updated. Undefined for binaries, which differ
 * between architectures.
 */
export function scriptDigest(file: string): string | undefined {
  try {
    const content = statSync(file).size <= MAX_SCRIPT_BYTES ? readFileSync(file) : undefined;
    return content?.toString('latin1', 0, 2) === '#!' ? createHash('sha256').update(content).digest('hex') : undefined;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === undefined) throw error;
    return undefined;
  }
}

/** Uses the C library's resolver, as Corosync and ssh do. */
export const resolveNames = (runner: Runner, names: readonly string[]): Promise<ResolvedName[]> =>
  Promise.all(
    names.map(async (name) => {
      const lookup = ['timeout', String(LOOKUP_TIMEOUT_SECONDS), 'getent', 'ahosts', '--', name];
      const { status, stdout, stderr } = await runner.run(undefined, lookup);
      if (status !== 0 && status !== NOT_FOUND)
        throw new CibError('EIO', stderr.trim() || `the lookup of ${name} timed out`);
      return { name, addresses: [...new Set(stdout.match(/^\S+/gm))] };
    }),
  );
