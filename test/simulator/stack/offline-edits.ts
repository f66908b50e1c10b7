/** An operator stops a node, edits its CIB file and starts it again, while the other nodes keep running. */
import { parseXml } from '../../../cib/xml/parse.js';
import { type OfflineEdit, plainEdit, WINNING_EDITS } from '../cib-files.js';
import type { Run } from './run.js';

const SETTLING_MS = 10_000;

async function liveCib(run: Run): Promise<string> {
  let cib: string | undefined;
  await run.until('there is a DC', () => run.site.dc !== undefined);
  void run.site.query(run.site.dc).then((text) => (cib = text));
  await run.until('the DC has answered a query', () => cib !== undefined);
  return cib as string;
}

const isGranted = (cib: string): boolean => parseXml(cib).some((element) => element.get('granted') === 'true');

/** The edit must take effect, and the ticket must stay granted. */
export async function editStoppedNode(
  run: Run,
  edit: OfflineEdit = run.site.random.pick([plainEdit, ...Object.values(WINNING_EDITS)]),
): Promise<void> {
  const { site, oracle } = run;
  const node = site.random.pick(site.nodelist);
  const id = `edit-${site.timeline.now.toFixed(0)}`;
  site.machines.get(node.id)?.shutDown();
  await run.until(`${node.name} has shut down`, () => !site.machines.has(node.id));
  await run.pass(SETTLING_MS);
  const before = await liveCib(run);
  // Its watchdog has rebooted it.
  if (site.machines.has(node.id)) return;
  site.disks.set(node.id, await edit(site.disks.get(node.id)!, before, id));
  site.boot(node);
  await run.until(`${node.name} has joined`, () => site.isIdle);
  await run.pass(SETTLING_MS);
  const after = await liveCib(run);
  if (isGranted(before) && !isGranted(after)) oracle.fail(`the file of ${node.name} has revoked the ticket`);
  if (!after.includes(`"${id}"`)) oracle.fail(`the edit on ${node.name} has no effect`);
}
