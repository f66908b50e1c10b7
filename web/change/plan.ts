/**
 * Changes of the configuration. In: what is to be changed, and the CIB as a user sees it. Out: what it would become,
 * and what the cluster would do; and the same done, if that is still what was agreed to.
 */

import { createHash } from 'node:crypto';
import { CibError } from '../../cib/result/error.js';
import type { CibClient, LiveClient } from '../../daemon/clients/cib/client.js';
import { openCib } from '../../daemon/clients/cib/open.js';
import { splitWords } from '../../shell/grammar/words.js';
import { quoteWords } from '../../tools/command/quote.js';
import type { Impact } from '../../tools/configuration/impact/impact.js';
import { preview } from '../../tools/configuration/impact/preview.js';
import { readJournal } from '../../tools/configuration/journal/past.js';
import { undoEdits } from '../../tools/configuration/journal/undo.js';
import { commit } from '../../tools/configuration/workspace/commit.js';
import { run, runOn } from './commands.js';
import { checkOperation, operationOf } from './operations.js';
import type { ChangeRequest, Plan } from './request.js';

/** A plan, and how it is carried out. */
interface Prepared {
  readonly plan: Plan;
  carryOut(): Promise<unknown>;
}

const NOTHING = { remarks: [], changes: [], effects: [], interrupts: false, digest: '' };

export function commandsOf(request: ChangeRequest): string[] {
  if (request.kind === 'undo') return [`crm cib undo ${request.revision}`];
  const lines = request.kind === 'operation' ? [quoteWords(operationOf(request).words)] : request.lines;
  return lines.map((line) => `pcs ${line}`);
}

/** What would come of a change; nothing is changed. What stands against it is in the plan. */
export async function plan(client: LiveClient, request: ChangeRequest, now: () => number): Promise<Plan> {
  try {
    return (await prepare(client, request, now)).plan;
  } catch (error) {
    if (!(error instanceof CibError)) throw error;
    return { ...NOTHING, commands: commandsOf(request), problem: textOf(error) };
  }
}

/**
 * Do it, if that still leads to what was agreed to.
 * @param digest of the plan that was shown
 * @returns the plan as it is now, if something else would come of it; then nothing was changed
 * @throws CibError if it cannot be done
 */
export async function carryOut(
  client: LiveClient,
  request: ChangeRequest,
  digest: string,
  now: () => number,
): Promise<Plan | undefined> {
  const prepared = await prepare(client, request, now);
  if (prepared.plan.digest !== digest) return prepared.plan;
  await prepared.carryOut();
  return undefined;
}

async function prepare(client: LiveClient, request: ChangeRequest, now: () => number): Promise<Prepared> {
  const { output: base } = await client.call({ operation: 'query' });
  if (!base) throw new CibError('EACCES', 'permission denied: cannot read the configuration');
  const commands = commandsOf(request);
  if (request.kind === 'operation') {
    const { words, foresee } = operationOf(request);
    await checkOperation(client, base, request);
    const plan = planOf(commands, await foresee(base, now()));
    return { plan, carryOut: () => run(words, client, now) };
  }
  const remarks: string[] = [];
  const { cib, changes, impact } = await preview(base, now(), async (file) => {
    if (request.kind === 'undo') {
      await commit(await openFile(file), undoEdits(await readJournal(client), request.revision));
      return;
    }
    for (const line of request.lines) {
      const words = splitWords(line).map(({ text }) => text);
      const said = await runOn(file, words, now);
      remarks.push(...said.remarks, ...said.output.split('\n').filter(Boolean));
    }
  });
  // Whether this user may do it is for the daemon to say
  await commit(client, { base, cib }, { call: { dryRun: true } });
  const plan = planOf(commands, impact, remarks, changes);
  return { plan, carryOut: () => commit(client, { base, cib }) };
}

function planOf(
  commands: readonly string[],
  impact: Impact,
  remarks: readonly string[] = [],
  changes: readonly string[] = [],
): Plan {
  const digest = createHash('sha256').update(JSON.stringify(impact)).digest('hex');
  return { commands, remarks, changes, ...impact, digest };
}

const openFile = (file: string): Promise<CibClient> => openCib({ CIB_file: file }, 'pcsd');

/** With all that there is to say: a line for each fault. */
export const textOf = ({ message, details }: CibError): string => [message, ...details].join('\n');
