import { existsSync } from 'node:fs';
import { emptyCib } from '../../../cib/document/empty.js';
import { isSameConfiguration } from '../../../cib/merge/configuration.js';
import { EXIT } from '../../../cib/result/codes.js';
import { CibError } from '../../../cib/result/error.js';
import type { CibClient } from '../../../lib/clients/cib/client.js';
import { shadowFile } from '../../../lib/clients/cib/shadow.js';
import { withClient } from '../../../lib/clients/with-client.js';
import type { Shadow } from '../../../lib/editing/shadow.js';
import { fromSources } from '../../grammar/expectation.js';
import type { Session } from '../../session.js';
import { runTool } from '../../tool.js';

/** Names with a special meaning in the prompt. */
const RESERVED = ['live', '@tmp@'];

export const SHADOW = fromSources('<shadow>', (sources) => sources.shadows());
export const SHADOW_OR_LIVE = fromSources('<shadow>|live', (sources) => ['live', ...sources.shadows()]);

/** @throws CibError if the name is invalid for a shadow copy */
export function checkName(name: string): string {
  if (!/^[^\s/'"`$&|;<>()*?[\]{}!~\\]+$/.test(name)) throw new CibError('EINVAL', `Bad filename: ${name}`);
  return name;
}

export function checkNewName(name: string): string {
  if (RESERVED.includes(name)) throw new CibError('EINVAL', `Shadow name '${name}' is not allowed`);
  return checkName(name);
}

/** Work on the CIB that copies are made from and committed to, even while a copy is in use. */
export const withCluster = <T>(session: Session, use: (client: CibClient) => Promise<T>): Promise<T> =>
  withClient(openCluster(session), use);

export const openCluster = async (session: Session): Promise<CibClient> =>
  session.withQuorumOverride(await session.openCib({ ...session.env, CIB_shadow: undefined }));

/** Read the named shadow copy, or the one in use. */
export async function readShadow(session: Session, name = session.env['CIB_shadow']): Promise<Shadow> {
  if (!name) throw new CibError('EINVAL', 'no shadow copy is in use: name one (`cib list` shows them)');
  requireShadow(checkName(name), session);
  const { ShadowStore } = await import('../../../lib/editing/shadow.js');
  const shadow = await new ShadowStore(name, session.env).read();
  // An earlier line of a dry run may have changed the copy.
  return { ...shadow, cib: session.previews?.copies.get(name)?.cib.clone() ?? shadow.cib };
}

export const hasEdits = ({ base, cib, isMarked }: Shadow): boolean =>
  base ? !isSameConfiguration(base.cib, cib) : isMarked;

/** Switch to another CIB, and delete the current shadow copy if it is temporary. */
export async function switchCib(session: Session, target: string | undefined): Promise<void> {
  const name = session.env['CIB_shadow'];
  await session.useShadow(target);
  if (name && name !== target && session.openWorkspace?.isChanged) {
    const place = target === undefined ? 'the live CIB' : `shadow copy ${target}`;
    session.say(
      'warning',
      `the staged edits moved from shadow copy ${name} to ${place}; \`configure diff\` shows them`,
    );
  }
  if (session.temporaryShadow && name && name !== target) await deleteTemporary(session, name);
}

/** At the exit, a temporary copy stays only if it has edits that would be lost. */
export async function deleteIfUnedited(session: Session, name: string): Promise<void> {
  const { base, cib } = await readShadow(session, name);
  // A copy that was created empty has no base.
  if (isSameConfiguration(base?.cib ?? emptyCib(), cib)) await deleteTemporary(session, name);
}

async function deleteTemporary(session: Session, name: string): Promise<void> {
  session.temporaryShadow = false;
  await crmShadow(session, ['--delete', name, '--force'], `failed to delete ${name} shadow CIB`);
}

export function requireShadow(name: string, { env }: Session): void {
  if (!existsSync(shadowFile(name, env))) throw new CibError('ENXIO', `${name}: no such shadow CIB`);
}

/** A colleague may have deleted the copy in use, which the tools report as a missing device. */
export function warnOfMissingCopy(session: Session): void {
  const { cibName, env } = session;
  if (existsSync(shadowFile(env['CIB_shadow'] ?? '', env))) return;
  session.say('warning', `the shadow copy ${cibName} does not exist: \`cib use live\` returns to the cluster`);
}

/**
 * Run `crm_shadow` in this process.
 * @returns its stdout
 * @throws CibError with its stderr
 */
export async function crmShadow(session: Session, args: readonly string[], failure: string): Promise<string> {
  const { status, output, errorOutput } = await runTool(session, 'crm_shadow', ['--batch', ...args]);
  if (status !== 0 && !(args.includes('--diff') && status === 1)) {
    const lines = errorOutput.trim().split('\n').filter(Boolean);
    const needsForce = status === EXIT.CANTCREAT.number && !args.includes('--force');
    throw new CibError(needsForce ? 'ECANCELED' : 'error', failure, {}, lines);
  }
  return output;
}
