/** Implements `lab up --from`: creates a lab copy of a cluster from a file. */
import { emptyCib } from '../../../cib/document/empty.js';
import { fieldsOf, MASK } from '../../../cib/options/secrets.js';
import { CibError, inFile } from '../../../cib/result/error.js';
import { validateConfigured } from '../../../cib/schema/validate.js';
import type { Element } from '../../../cib/xml/element.js';
import { parseXml } from '../../../cib/xml/parse.js';
import { update } from '../../../lib/editing/edits.js';
import { Workspace } from '../../../lib/editing/workspace.js';
import { untilIdle } from '../../../lib/lab/copy/idle.js';
import { planCopy } from '../../../lib/lab/copy/plan.js';
import { completeShutdowns, startCopy } from '../../../lib/lab/copy/start.js';
import type { Lab } from '../../../lib/lab/lab.js';
import { withSignalCleanup } from '../../../lib/os/before-signal.js';
import type { Session } from '../../session.js';
import { contentOf } from '../configure/load.js';
import { readStatements } from '../configure/statements.js';

async function readCib(session: Session, file: string): Promise<Element> {
  const text = await contentOf(file);
  if (text.trimStart().startsWith('<')) return inFile(file, () => parseXml(text));
  const workspace = new Workspace(emptyCib());
  const drafts = await readStatements(session, workspace, text, { file });
  // `configure show` masks the passwords, and the stand-ins need none.
  for (const field of drafts.flatMap(({ element }) => fieldsOf(element, (_, value) => MASK.test(value))))
    field.set(field.value.split(MASK).join('masked'));
  update(workspace, drafts, [], () => {}, true);
  return workspace.cib;
}

/** @returns the nodes that are online */
export async function copyFromFile(session: Session, lab: Lab, file: string): Promise<readonly string[]> {
  const cib = await readCib(session, file);
  if (cib.name !== 'cib' || !cib.child('configuration'))
    throw new CibError('EINVAL', 'expected a snapshot, a whole CIB or crm syntax', { file });
  const [invalid] = await validateConfigured(cib);
  if (invalid) throw new CibError('EINVAL', `invalid configuration: ${invalid.message}`, { file });
  const plan = await planCopy(cib, session.now().getTime());
  const isNew = !lab.layout.exists;
  // Delete a partially created lab copy, which would otherwise start in maintenance mode.
  const discard = async (): Promise<void> => {
    if (isNew) lab.destroy();
  };
  const { store, lostState } = await withSignalCleanup(() => startCopy(lab, plan), discard).catch(
    async (error: unknown) => {
      await discard();
      throw error;
    },
  );
  for (const note of [...plan.notes, ...lostState.map((state) => `Not copied: ${state}`)]) session.say('warning', note);
  await untilIdle(lab, store);
  if (await completeShutdowns(lab, store, plan.leaving)) await untilIdle(lab, store);
  return lab.nodes.filter((node) => store.isPowered(node));
}
